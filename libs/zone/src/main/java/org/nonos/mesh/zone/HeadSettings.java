package org.nonos.mesh.zone;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;

/**
 * What the owner chooses for the unencrypted part of a head.
 *
 * @param lifetimeMillis 1 to {@link #MAX_LIFETIME_MILLIS}
 * @param copies how many mirrors should store the zone, 0 to {@link #MAX_COPIES}
 * @param mirrors up to {@link #MAX_MIRRORS} distinct nodes that store it
 */
public record HeadSettings(Realm realm, long lifetimeMillis, int copies, List<NodeId> mirrors) {

    public static final long MAX_LIFETIME_MILLIS = Duration.ofDays(90).toMillis();
    public static final int MAX_COPIES = 16;
    public static final int MAX_MIRRORS = 8;

    public HeadSettings {
        mirrors = checkedMirrors(mirrors);
        if (!isValid(lifetimeMillis, copies)) {
            throw new IllegalArgumentException(
                    "a head lasts up to 90 days and asks for up to " + MAX_COPIES + " copies");
        }
    }

    static boolean isValid(long lifetimeMillis, int copies) {
        return lifetimeMillis >= 1 && lifetimeMillis <= MAX_LIFETIME_MILLIS && copies >= 0 && copies <= MAX_COPIES;
    }

    static List<NodeId> checkedMirrors(List<NodeId> mirrors) {
        if (mirrors.size() > MAX_MIRRORS || Set.copyOf(mirrors).size() < mirrors.size()) {
            throw new IllegalArgumentException("at most " + MAX_MIRRORS + " mirrors can be named, each once");
        }
        return List.copyOf(mirrors);
    }
}
