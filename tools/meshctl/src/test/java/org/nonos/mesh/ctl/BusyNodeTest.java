package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.client.NodeClient;

/** A layer that is busy is asked again where that does no harm. */
class BusyNodeTest extends WithFakeNode {

    private static final String CAPSULE = "c0".repeat(32);
    private static final String BUSY =
            "{\"status\":503,\"code\":\"layer-busy\",\"detail\":\"The state layer is busy; try again.\"}";

    @Test
    void whatIsReadIsAskedForAgainAndTheWaitIsSaid() {
        node.once("GET state", 503, BUSY).once("GET state", 503, BUSY).on("GET state", 200, "{\"root\":\"ab\"}");

        Ran ran = Ran.of("state", "--json", "--data", data.toString());

        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(ran.out()).contains("\"root\" : \"ab\"");
        assertThat(ran.err())
                .isEqualTo("The node is busy; trying again for up to 60 s, or for as long as it makes progress\n");
    }

    @Test
    void aFetchIsStartedAgainSinceTheNodeRunsItOnce() {
        node.once("POST capsules/" + CAPSULE + "/fetch", 503, BUSY)
                .on("POST capsules/" + CAPSULE + "/fetch", 202, "{\"transferId\":\"t1\"}")
                .on("GET transfers/t1", 200, "{\"state\":\"done\"}");

        assertThat(Ran.of("capsule", "fetch", "--listed", CAPSULE, "--data", data.toString())
                        .status())
                .isZero();
    }

    /** As the demo does, on whatever machine it is tried. */
    @Test
    void aFileIsSentAgain() throws IOException {
        Path file = Files.writeString(data.resolve("a"), "content");
        node.once("POST capsules?name=a&version=1", 503, BUSY)
                .on("POST capsules?name=a&version=1", 201, "{\"capsule\":{}}");

        try (NodeClient client = NodeClient.ofDataFolder(data, "")) {
            assertThat(client.publish(file, "a", "1").has("capsule")).isTrue();
        }

        assertThat(node.calls()).extracting(FakeNode.Call::text).containsExactly("content", "content");
    }

    @Test
    void whatWouldBeDoneTwiceIsNotRepeated() {
        node.on("POST services", 503, BUSY);

        Ran ran = Ran.of("expose", "8080", "--data", data.toString());

        assertThat(ran).isEqualTo(new Ran(1, "", "error: The state layer is busy; try again.\n"));
        assertThat(node.calls()).hasSize(1);
    }
}
