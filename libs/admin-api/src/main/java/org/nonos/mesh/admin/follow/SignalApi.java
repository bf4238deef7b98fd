package org.nonos.mesh.admin.follow;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.zone.TargetJson;

/** Lets a program that follows a label hear the signals that gossip brings to its node. */
public final class SignalApi {

    private SignalApi() {}

    /**
     * Waits up to 30 seconds for a signal. The node sends nothing for this, and recognises only the signals of zones that it has read.
     *
     * @param target a name with a label, such as {@code stable.shop}
     * @param after the cursor of the previous answer, or 0 in the first call
     */
    public static Call<SignalJson> await(String target, long after) {
        return Call.post(SignalJson.class, "follows/signals/wait")
                .query("after", after)
                .json(new TargetJson(target));
    }
}
