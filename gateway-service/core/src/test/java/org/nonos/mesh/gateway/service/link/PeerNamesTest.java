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
}
