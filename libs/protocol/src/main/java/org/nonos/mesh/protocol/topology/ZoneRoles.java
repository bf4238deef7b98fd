package org.nonos.mesh.protocol.topology;

import java.util.Set;
import org.nonos.mesh.protocol.discovery.Capability;

/** What a node does for the zones of strangers. Its record and its roll entry both say so. */
public record ZoneRoles(boolean directory, boolean openMirror) {
    public static final ZoneRoles NONE = new ZoneRoles(false, false);

    /** @param capabilities bits of {@link Capability} */
    public static ZoneRoles in(long capabilities) {
        return new ZoneRoles(Capability.ZONE_DIRECTORY.in(capabilities), Capability.OPEN_MIRROR.in(capabilities));
    }

    /** The inverse of {@link #in}. */
    public long capabilityBits() {
        return (directory ? Capability.bits(Set.of(Capability.ZONE_DIRECTORY)) : 0)
                | (openMirror ? Capability.bits(Set.of(Capability.OPEN_MIRROR)) : 0);
    }
}
