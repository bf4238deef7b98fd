package org.nonos.mesh.apps.sharing.zone.reader;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.DenyList;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;

/** The last full lookup of each followed zone. Its nodes are asked in turn whether it still holds: one circuit in the place of eleven. */
public final class FollowedZones {
    private static final int MAX_ZONES = 256;

    /** Bounds how long the nodes of one lookup can hide a version together. */
    private static final int MAX_RECHECKS = 96;

    /** For this long after a full lookup, the next one names the head that was found. That covers the download before a switch. */
    private static final long RECENT_MILLIS = 10 * Intervals.MINUTE;

    /**
     * @param foundAtMillis is the steady time of the full lookup
     * @param announcer has said that it has a newer head
     */
    private record Known(FoundZone zone, long foundAtMillis, int rechecks, Optional<NodeId> announcer) {
        Known(FoundZone zone, long foundAtMillis, int rechecks) {
            this(zone, foundAtMillis, rechecks, Optional.empty());
        }
    }

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final ZoneResolver resolver;
    private final DenyList denied;
    private final Map<Isolation, Known> known = Collections.synchronizedMap(new BoundedMap<>(MAX_ZONES));

    public FollowedZones(ZoneContext context, ZoneNetwork network, ZoneResolver resolver, DenyList denied) {
        this.context = context;
        this.network = network;
        this.resolver = resolver;
        this.denied = denied;
    }

    public FoundZone find(ZoneLink link, boolean stale, Isolation isolation, boolean recheck) {
        denied.requireAllowed(link.address().id().hash());
        Optional<Known> last = Optional.ofNullable(known.remove(isolation));
        Known next = last.filter(it -> recheck
                        && it.rechecks() < MAX_RECHECKS
                        && suits(it.zone().head(), link)
                        && isUnchanged(it))
                .map(it -> new Known(it.zone(), it.foundAtMillis(), it.rechecks() + 1))
                .orElseGet(() -> new Known(
                        resolver.find(link, stale, isolation, last.flatMap(it -> expectedBy(isolation, it))),
                        context.steadyMillis(),
                        0));
        if (!next.zone().witnesses().isEmpty()) {
            known.put(isolation, next);
        }
        if (next.rechecks() > 0) {
            network.release(isolation);
            resolver.tell(link.address(), next.zone().head());
        }
        return next.zone();
    }

    /** Looks up the zone of a followed label. A public fetch can reveal whose lookup preceded it, so listed follows have their own circuits. */
    public FoundZone findLabel(ZoneLink link, boolean listed, boolean recheck) {
        Isolation isolation =
                Isolation.ofFollow("follow", link.address().id().hash(), listed).withVanguards();
        return find(link, false, isolation, recheck);
    }

    /** Notes that this node has announced a newer head, so that the next lookup reads that head only once. */
    public void expectNewsAt(Destination announcer, Isolation isolation) {
        Optional<NodeId> node = switch (announcer) {
            case Destination.Mirror(NodeId it) -> Optional.of(it);
            case Destination.Directory(NodeId it) -> Optional.of(it);
            case Destination.Owner _ -> Optional.empty();
        };
        known.computeIfPresent(isolation, (_, it) -> new Known(it.zone(), it.foundAtMillis(), it.rechecks(), node));
    }

    /**
     * Returns the head that the nodes may confirm by its hash, which saves four cells from each. All followers of a zone have the same new
     * or recent head, so its hash does not tell them apart as that of an old one would.
     */
    private Optional<ZoneHead> expectedBy(Isolation isolation, Known last) {
        ZoneHead old = last.zone().head();
        if (last.announcer().isEmpty()) {
            return Optional.of(old).filter(_ -> context.steadyMillis() - last.foundAtMillis() < RECENT_MILLIS);
        }
        return last.announcer()
                .flatMap(it -> new HeadClient(context, network, isolation).peek(old.zone(), it))
                .filter(it -> it.version().compareTo(old.version()) > 0 && context.accepts(it));
    }

    private boolean suits(ZoneHead head, ZoneLink link) {
        return head.isLive(context.nowMillis())
                && head.version().compareTo(link.min()) >= 0
                && head.open(link.address()).isOk()
                && resolver.stored(head.zone().hash()).equals(Optional.of(head));
    }

    private boolean isUnchanged(Known last) {
        FoundZone zone = last.zone();
        NodeId node = zone.witnesses().get(last.rechecks() % zone.witnesses().size());
        return new HeadClient(context, network, zone.isolation())
                .sample(zone.head(), List.of(), List.of(node))
                .answered(node, it -> it.head().equals(zone.head()));
    }
}
