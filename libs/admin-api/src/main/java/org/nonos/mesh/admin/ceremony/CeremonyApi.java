package org.nonos.mesh.admin.ceremony;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;

/** The calls for Groth16 key ceremonies. */
public final class CeremonyApi {

    private CeremonyApi() {}

    /** The ceremonies and circuits that the node knows. */
    public static Call<CeremoniesJson> list() {
        return Call.get(CeremoniesJson.class, "ceremony");
    }

    /** One ceremony. */
    public static Call<CeremonyJson> show(String ceremonyId) {
        return Call.get(CeremonyJson.class, "ceremony/{id}", ceremonyId);
    }

    /** Publishes the plan and joins. */
    public static Call<CeremonyJson> start(NewCeremonyJson plan) {
        return Call.post(CeremonyJson.class, "ceremony").json(plan);
    }

    /** Has the node verify the ceremony, and contribute in its turn. */
    public static Call<CeremonyJson> join(String ceremonyId, JoinJson how) {
        return Call.post(CeremonyJson.class, "ceremony/{id}/join", ceremonyId).json(how);
    }

    /** The accepted key. */
    public static Call<Content> key(String ceremonyId) {
        return Call.get(Content.class, "ceremony/{id}/key", ceremonyId);
    }
}
