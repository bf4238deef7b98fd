package org.nonos.mesh.gateway.zone.owner;

import org.nonos.mesh.gateway.zone.remote.ZoneNetwork;

/** How well the mesh at hand hides an owner. */
public enum Exposure {
    SMALL_MESH(
            "The mesh is too small to hide you: its nodes, mirrors included, see your IP address and your readers'."),
    CIRCUITS(
            "Circuits hide you and readers within the mesh, but a mirror sees whose ticket is used, and whoever dials it to join."),
    OVERLAY("The overlay hides your IP address, but not that of a reader who dials without it.");

    private final String sentence;

    Exposure(String sentence) {
        this.sentence = sentence;
    }

    static Exposure of(ZoneNetwork network) {
        if (network.isHidden()) {
            return OVERLAY;
        }
        return network.ring().isSmall() ? SMALL_MESH : CIRCUITS;
    }

    /** For the owner. */
    public String sentence() {
        return sentence;
    }
}
