package org.nonos.mesh.admin.zone;

import org.nonos.mesh.admin.Call;

/** Sites in a browser. */
public final class SiteApi {

    private SiteApi() {}

    /**
     * Gives a site its local origin; needs the admin token.
     *
     * @param target a link, a name, a capsule id or a service's address, with an optional path
     * @param stale accept a version that has expired
     */
    public static Call<SiteJson> open(String target, boolean stale) {
        return Call.post(SiteJson.class, "sites")
                .query("stale", stale, false)
                .json(new TargetJson(target))
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }
}
