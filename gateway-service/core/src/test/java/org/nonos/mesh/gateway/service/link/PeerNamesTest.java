package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;

class PeerNamesTest {

    private final NodeId first = new IdentityKey(new byte[32]).nodeId();
    private final NodeId second = new IdentityKey(HexFormat.of().parseHex("01".repeat(32))).nodeId();

    @TempDir
    Path folder;

    @Test
    void twoNodesCannotGetNamesThatLookTheSame() {
        PeerNames names = new PeerNames(folder);
        assertThat(names.name(first, "my laptop")).isEqualTo(PeerNames.Outcome.NAMED);
        assertThat(names.name(second, "my\u00a0lap\ufe0ftop")).isEqualTo(PeerNames.Outcome.TAKEN);
        assertThat(names.name(second, "\u3164")).isEqualTo(PeerNames.Outcome.MALFORMED);
    }

    @Test
    void aStoredNameOfInvisibleLettersDoesNotStopTheNode() throws IOException {
        Files.writeString(folder.resolve("peer-names"), first.onionAddress().text() + " \u3164\n");
        assertThat(new PeerNames(folder).all()).containsOnlyKeys(first);
    }

    @Test
    void aNameMayHaveAnApostropheOfEitherShape() {
        PeerNames names = new PeerNames(folder);
        assertThat(names.name(first, "Bob’s laptop")).isEqualTo(PeerNames.Outcome.NAMED);
        assertThat(names.name(second, "Bob's laptop")).isEqualTo(PeerNames.Outcome.TAKEN);
        assertThat(new PeerNames(folder).all()).containsEntry(first, "Bob's laptop");
    }

    @Test
    void onlyANameThatBeginsWithAShortAddressResemblesIt() {
        assertThat(PeerNames.resembles(" K5ZQ2ABC", "k5zq2abcdef")).isTrue();
        assertThat(PeerNames.resembles("k5zq2abc.", "k5zq2abcdef")).isTrue();
        assertThat(PeerNames.resembles("k5zq2ab", "k5zq2abcdef")).isFalse();
        assertThat(PeerNames.resembles("database", "k5zq2abcdef")).isFalse();
    }
}
