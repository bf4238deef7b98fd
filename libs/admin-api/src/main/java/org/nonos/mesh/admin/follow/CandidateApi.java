package org.nonos.mesh.admin.follow;

import org.nonos.mesh.admin.Call;

/** Lets a publisher wait until another node has a release, before she moves its label. */
public final class CandidateApi {

    private CandidateApi() {}

    /**
     * Asks the seeds and listed sites that follow the label to fetch a capsule, and returns at once. Repeat the call every second or two
     * until the answer has a copy. The call does not move the label.
     *
     * @param name is written {@code LABEL.ZONE}
     */
    public static Call<CandidateJson> propose(String name, String capsuleId) {
        return Call.put(CandidateJson.class, "rollouts/{name}/candidates/{capsuleId}", name, capsuleId)
                .repeatable();
    }
}
