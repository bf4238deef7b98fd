package org.nonos.mesh.gateway.forwarding;

import org.jspecify.annotations.Nullable;

/** Says which of a node's links are padded. */
public enum PaddingWish {
    /** The node pads the link to its guard, and every link on which the peer asks for it. */
    WANTED,
    /** The node pads only the links on which the peer asks for it. */
    ACCEPTED,
    /** The node pads no link, and asks its peers not to. */
    REFUSED;

    /**
     * Members of a closed mesh are each other's guards, so each would pay for the others' padding as well as for its own.
     *
     * @param setting is null unless the operator has chosen
     */
    public static PaddingWish of(@Nullable Boolean setting, boolean closedMesh) {
        if (setting == null) {
            return closedMesh ? ACCEPTED : WANTED;
        }
        return setting ? WANTED : REFUSED;
    }
}
