package org.nonos.mesh.approval;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.bls.DomainTag;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.protocol.wire.Hashes;

/** Compares the library with the vectors in its specification, and builds the hashed bytes as that page describes them. */
class ApprovalVectorsTest extends WithMaintainers {

    @Test
    void theSpecificationsVectorsHold() throws IOException {
        Approvals unsigned = new Approvals(FIRST, statement("1"), List.of());
        Approvals first = unsigned.signedBy(KEYS.get(0), () -> 0);
        Approvals both = Approvals.merge(List.of(first, unsigned.signedBy(KEYS.get(1), () -> 0)));
        PolicyProposal proposal = PolicyProposal.of(FIRST, 2, publicKeys(1, 2, 3, 4, 5));
        PolicyChain next = proposal.complete(Stream.of(1, 2)
                .flatMap(it -> proposal.sign(KEYS.get(it), () -> 0).stream())
                .toList());
        String vectors = String.join(
                "\n",
                "public key 0     " + hex(KEYS.getFirst().publicKey().toArray()),
                "policy id        " + FIRST.newest().id().hex(),
                "zone hash        " + ZONE.hex(),
                "shard root       " + content("1").shardRoot().hex(),
                "message          " + unsigned.message().hex(),
                "tag of key 0     "
                        + hex(first.signatures().getFirst().toArray()).substring(0, 96),
                "companion        "
                        + Hashes.sha256(Companion.seal(both, ADDRESS)).hex(),
                "next policy id   " + next.newest().id().hex(),
                "next chain       " + Hashes.sha256(next.encode()).hex(),
                "",
                first.text());
        assertThat(Files.readString(Path.of("../../docs/spec/approvals.md"))).contains(vectors);
    }

    @Test
    void idMessageAndTagFollowTheSpecificationsFormulas() {
        String keys = publicKeys(0, 1, 2, 3, 4).stream()
                .map(it -> hex(it.toArray()))
                .sorted()
                .collect(Collectors.joining());
        String policy = "020005" + keys;
        String message = hash(
                "approval-release",
                policy + "0000" + ZONE.hex() + "0006737461626c65"
                        + "%016x%016x%016x04".formatted(nowMillis, nowMillis + DAY, 1)
                        + content("1").shardRoot().hex() + "000473686f70000131");
        G1Point base = G1Point.hashToCurve(
                HexFormat.of().parseHex(hash("proof-ring", "00".repeat(11) + "05" + keys) + message),
                new DomainTag("NONOS-MESH-V1-RING-SIGNATURE-TAG-BASE-BLS12381G1_XMD:SHA-256_SSWU_RO_"));

        assertThat(FIRST.newest().id().hex()).isEqualTo(hash("approval-policy", "00".repeat(32) + policy));
        assertThat(signed(FIRST, statement("1"), 0).signatures().getFirst().toArray())
                .startsWith(
                        base.times(KEYS.getFirst().prover().secret().inverse()).encode());
    }

    private static String hash(String domain, String hex) {
        return Hashes.domain(domain, HexFormat.of().parseHex(hex)).hex();
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
