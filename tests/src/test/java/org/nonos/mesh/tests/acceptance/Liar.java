package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.receipt.ReceiptIssuer;
import org.nonos.mesh.proof.receipt.ReceiptLimits;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.proof.triptych.Triptych;
import org.nonos.mesh.proof.triptych.TriptychLimits;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Signs with a node's key what the node itself would refuse to. */
final class Liar {

    private Liar() {}

    /** A named receipt, in hexadecimal. */
    static String executed(TestNode node, String capsule, Path scratch) throws IOException {
        SecureRandom random = new SecureRandom();
        Path copy = Files.createTempDirectory(scratch, "key");
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(node.folder().resolve("gateway"), "{identity.*,*passphrase*}")) {
            for (Path file : files) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        try (IdentityCustody identity = IdentityCustody.open(copy, null, random, List.of())) {
            ReceiptIssuer issuer = new ReceiptIssuer(
                    identity.key().deriveSecret("proof-key"),
                    RealmTag.of(new Realm(node.client().send(NodeApi.status()).realm())),
                    identity.key(),
                    new ReceiptIssuer.Systems(
                            new ChaumPedersen(), new Triptych(new RingTable(), TriptychLimits.DEFAULTS)),
                    (_, _, from, _) -> OptionalInt.of(from),
                    random,
                    ReceiptLimits.DEFAULTS);
            return HexFormat.of()
                    .formatHex(issuer.issueNamed(new ReceiptIssuer.Wish(
                                    ReceiptKind.EXECUTED,
                                    Bytes32.of(HexFormat.of().parseHex(capsule)),
                                    node.client().send(NodeApi.roots()).cycle(),
                                    10,
                                    Bytes32.ZERO))
                            .encode());
        }
    }
}
