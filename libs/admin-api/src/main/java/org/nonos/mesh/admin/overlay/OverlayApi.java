package org.nonos.mesh.admin.overlay;

import org.nonos.mesh.admin.Call;

/** The calls for Tor and Anyone. */
public final class OverlayApi {

    private OverlayApi() {}

    /** The daemon, and the links and services over it. */
    public static Call<OverlayJson> show() {
        return Call.get(OverlayJson.class, "overlay");
    }

    /** Gives an exposed service an address in the overlay too. */
    public static Call<OverlayServiceJson> expose(String serviceId) {
        return Call.put(OverlayServiceJson.class, "services/{id}/overlay", serviceId);
    }
}
