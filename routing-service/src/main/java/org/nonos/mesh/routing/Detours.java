package org.nonos.mesh.routing;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathSelection;
import org.nonos.mesh.routing.path.ShortPathRule;

/**
 * Finds a path around relays that are frozen or have lost their routing layer. Such a relay stays on the map for up to 20 s, so the
 * longest path may still lead through it. The way around is shorter only for work that {@link ShortPathRule} lets go on.
 */
final class Detours {

    /** Further requests go around a relay at once for this long, and then try it again. */
    private static final long MEMORY_MILLIS = 5_000;

    private final PathSelection paths;
    private final ShortPathRule rule;
    private @Nullable NodeId latest;
    private long latestAtMillis;

    Detours(PathSelection paths, ShortPathRule rule) {
        this.paths = paths;
        this.rule = rule;
    }

    /** Hidden services keep to their timeouts, because a brief silence must not make them show themselves to further relays. */
    static boolean serve(CircuitRequest request) {
        return request.secrecy != Secrecy.HIDDEN;
    }

    /** Returns whether the failure shows that a hop takes no circuits at present. */
    static boolean isRefusal(BuildOutcome.Failed failed) {
        return failed.reason().equals(CircuitEnd.DESTROYED_SHUTTING_DOWN.code())
                || failed.reason().equals(CircuitEnd.EXTEND_FAILED_SHUTTING_DOWN.code());
    }

    /**
     * Notes that a relay of this request's build is frozen or out of service. Only the latest such relay may shorten the path, because a
     * guard can make all relays behind it look silent, one after the other.
     */
    void avoid(NodeId relay, CircuitRequest request, long steadyMillis) {
        request.failedAt.add(relay);
        request.outOfService = Set.of(relay);
        latest = relay;
        latestAtMillis = steadyMillis;
    }

    /** Notes that all hops of a path have answered. */
    void answered(Path path) {
        if (latest != null && path.hops().contains(latest)) {
            latest = null;
        }
    }

    /** Returns whether the request has a relay to go around, which another request may just have found silent. */
    boolean isNeeded(CircuitRequest request, long steadyMillis) {
        NodeId relay = latest;
        if (relay != null
                && steadyMillis - latestAtMillis <= MEMORY_MILLIS
                && request.attempts == 0
                && serve(request)
                && request.purpose != CircuitPurpose.DIRECT
                && !relay.equals(request.path.destination())) {
            request.outOfService = Set.of(relay);
        }
        return !request.outOfService.isEmpty();
    }

    Optional<Path> find(CircuitRequest request, int fare, List<Path> present, Clocks clocks) {
        boolean goesOn = rule.goesOn(request.secrecy);
        return paths.choose(
                        request.path,
                        request.purpose,
                        goesOn && rule.drawsShortPaths(request.secrecy),
                        fare,
                        request.failedAt,
                        request.outOfService,
                        present,
                        clocks)
                .filter(path -> (goesOn || hasTwoOtherRelays(path))
                        && Collections.disjoint(path.relays(), request.outOfService));
    }

    /** A path that passes its origin or its destination twice can be long and still hide no more than a short one. */
    private boolean hasTwoOtherRelays(Path path) {
        return path.relays().stream()
                        .filter(relay -> !paths.isSelf(relay) && !relay.equals(path.destination()))
                        .distinct()
                        .count()
                >= Path.FULL_HOPS - 1;
    }
}
