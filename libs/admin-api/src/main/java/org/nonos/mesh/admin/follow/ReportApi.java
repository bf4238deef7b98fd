package org.nonos.mesh.admin.follow;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;

/** These calls read the reports of followers. A label's name is {@code LABEL.ZONE}, as in {@code stable.shop}. */
public final class ReportApi {
    /** The node asks other nodes before it answers. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private ReportApi() {}

    /** Collects the reports about a label, and compares them with the capsule that it names now. */
    public static Call<RolloutStatusJson> status(String name) {
        return status(name, 1);
    }

    /** Does the same, but the rollout is complete only if at least {@code expect} servers report. */
    public static Call<RolloutStatusJson> status(String name, int expect) {
        return Call.get(RolloutStatusJson.class, "rollouts/{name}/status", name)
                .query("expect", expect, 1)
                .timeout(TIMEOUT);
    }

    /** Reads a rollout's status. The node normally retains a release that it has seen complete, so that an undo is possible; {@code peek} prevents that. */
    public static Call<RolloutStatusJson> status(String name, int expect, boolean peek) {
        return status(name, expect).query("peek", peek, false);
    }

    /**
     * Reads a rollout's status, which is complete only if at least this many different nodes report.
     *
     * @param wait is a random text that all calls of one wait repeat. A lasting follow then counts only once it has sent a fresh report
     */
    public static Call<RolloutStatusJson> status(String name, int expect, int machines, @Nullable String wait) {
        return status(name, expect).query("machines", machines, 1).query("wait", wait);
    }

    /** Does the same. With {@code hold}, the node delays its answer about a pending rollout until a report arrives, or for a few seconds. */
    public static Call<RolloutStatusJson> status(
            String name, int expect, int machines, @Nullable String wait, boolean hold) {
        return status(name, expect, machines, wait).query("hold", hold, false);
    }

    /** Changes or shows the list of the nodes whose reports count. */
    public static Call<AcceptedNodesJson> accept(String name, AcceptNodesJson change) {
        return Call.post(AcceptedNodesJson.class, "rollouts/{name}/accept", name)
                .json(change)
                .timeout(TIMEOUT);
    }

    /** Removes retired servers from the status. A server that reports again comes back. */
    public static Call<ForgottenServersJson> forget(String name, ForgetServersJson servers) {
        return Call.post(ForgottenServersJson.class, "rollouts/{name}/forget", name)
                .json(servers)
                .timeout(TIMEOUT);
    }
}
