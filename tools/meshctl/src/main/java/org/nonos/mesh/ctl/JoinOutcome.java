package org.nonos.mesh.ctl;

import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import tools.jackson.databind.JsonNode;

/** Waits for what comes of an invitation that the node has taken. */
final class JoinOutcome {

    private static final long LOOK_MILLIS = 250;
    private static final int MOST_LOOKS = 240;

    /** A failure may be that of an earlier dial, or be followed by a try through both routers. */
    private static final int FAILED_LOOKS = 12;

    private JoinOutcome() {}

    /** @throws CtlFailure where no link comes about. A node of an earlier release does not tell, and is not waited for */
    static void await(NodeClient client, JsonNode invited) throws InterruptedException {
        await(client, invited, "no link yet; the node goes on trying.");
    }

    static void await(NodeClient client, JsonNode invited, String otherwise) throws InterruptedException {
        if (!invited.has("link")) {
            return;
        }
        int failed = 0;
        for (int look = 1; ; look++) {
            JsonNode link = client.get(invited.path("link").asString(""));
            String state = link.path("state").asString("");
            if (state.equals("linked")) {
                System.err.println(link.path("sentence").asString(""));
                return;
            }
            if (state.equals("failed") && ++failed == FAILED_LOOKS || look == MOST_LOOKS) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        (otherwise + " "
                                        + link.path("sentence").asString("") + " "
                                        + link.path("remedy").asString(""))
                                .strip());
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }
}
