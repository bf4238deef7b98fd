package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Stands in for a zkVM's prover: it adds a release with a trapdoor key to the table, and proves any run under it. */
public record TrapdoorZkvm(Zkvm zkvm, TrapdoorKey key) {

    public static final Bytes32 PROGRAM = Bytes32.of(Bn254.bytes(BigInteger.valueOf(1234)));
    static final Bytes32 ROOT = Bytes32.of(Bn254.bytes(BigInteger.TEN));
    static final int PREFIX = 0x01020304;

    public TrapdoorZkvm(Zkvm zkvm) {
        this(zkvm, TrapdoorKey.fromSeed(9, 5));
    }

    public ZkvmReleases releases() {
        return ZkvmReleases.builtIn()
                .extendedWith(releaseFile().getBytes(StandardCharsets.UTF_8))
                .asOptional()
                .orElseThrow();
    }

    /** Returns the file with which an operator would add this release. */
    public String releaseFile() {
        return """
                {"zkvm": "%s", "release": "9", "prefix": "0x01020304", "key": "%s",
                 "controlRoot": "%3$s", "controlId": "%3$s", "recursionRoot": "%3$s"}
                """.formatted(zkvm.scheme(), HexFormat.of().formatHex(key.key().encode()), ROOT.hex());
    }

    public String name() {
        return zkvm.scheme() + ":" + PROGRAM.hex();
    }

    /** Returns what {@code encode_seal} or {@code proof.bytes()} would. */
    public byte[] sealBytes(byte[] journal) {
        ByteWriter out = new ByteWriter().u32(PREFIX);
        if (zkvm == Zkvm.SP1) {
            out.bytes32(Bytes32.ZERO).bytes32(ROOT).bytes32(ROOT);
        }
        return out.bytes(seal(journal, ROOT).points().toArray()).toArray();
    }

    ZkvmSeal seal(byte[] journal, Bytes32 root) {
        List<Bytes32> parameters = List.of(root, ROOT);
        return new ZkvmSeal(
                PREFIX,
                key.key(),
                parameters,
                key.prove(zkvm.inputs(PROGRAM, Hashes.sha256(journal), parameters))
                        .points());
    }
}
