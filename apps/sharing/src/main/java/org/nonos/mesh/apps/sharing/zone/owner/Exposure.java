package org.nonos.mesh.apps.sharing.zone.owner;

import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;

/** How well the mesh at hand hides an owner. */
public enum Exposure {
    SMALL_MESH(
            "The mesh is too small to hide you: its nodes, mirrors included, see your IP address and your readers'."),
    CIRCUITS("Circuits hide you and readers within the mesh, but a mirror sees whose ticket is used,"
            + " and the IP address of anybody who connects to it to join the mesh."),
    DIRECT(
            "Circuits hide readers within the mesh, but a mirror that you use directly sees your node and its IP address."),
    OVERLAY("The overlay hides your IP address, but not that of a reader who connects without it.");

    private final String sentence;

    Exposure(String sentence) {
        this.sentence = sentence;
    }

    static Exposure of(ZoneNetwork network, boolean direct) {
        if (network.isHidden()) {
            return OVERLAY;
        }
        if (network.ring().isSmall()) {
            return SMALL_MESH;
        }
        return direct ? DIRECT : CIRCUITS;
    }

    /** For the owner. */
    public String sentence() {
        return sentence;
    }
}
