package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;

/**
 * Keeps the capsules that this node's labels name, and notices those that nobody offers.
 *
 * <p>Each label is an owner {@code label:LABEL.ZONE} of stored copies. The owners are derived from the stored zones, so one
 * comparison repairs them after any change, crash, restore or upgrade. Offers are judged only by the records that gossip
 * has brought, because a lookup could show other nodes which capsules this node's zones name.
 */
public final class LabelledCapsules {
    public static final String OWNER_PREFIX = "label:";
    private static final long CHECK_MILLIS = Intervals.MINUTE;
    private static final long RETRY_MILLIS = 5 * Intervals.SECOND;

    /** A node that has just connected needs this long to catch up with the manifests of its mesh. */
    private static final long CATCH_UP_MILLIS = 10 * Intervals.MINUTE;

    /** A node misses the offers that are made while it is away, and holders renew theirs every twelve hours. */
    private static final long OFFER_RENEWAL_MILLIS = 13 * Intervals.HOUR;

    /** Who can serve the capsule that a label names. */
    public enum Holders {
        /** This node offers the capsule. */
        HERE,
        /** Only other nodes offer it. */
        OTHERS,
        /** No offer is known, but this node has not been connected for long enough to be sure. */
        UNHEARD,
        /** Nobody is known to offer it. */
        NONE
    }

    /** @param missedSinceMillis the steady time at which a connected node first saw no offer */
    private record Observation(CapsuleCopies.Offer offer, OptionalLong missedSinceMillis) {}

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final LabelIndex index;
    private final CapsuleCopies copies;
    private final Map<String, Set<Bytes32>> claimed = new ConcurrentHashMap<>();
    private final Map<Bytes32, Observation> observed = new ConcurrentHashMap<>();

    // Only the thread that calls tick uses these two fields.
    private long checkedChanges = -1;
    private long nextCheckMillis;

    public LabelledCapsules(ZoneContext context, ZoneNetwork network, OwnerStore store, CapsuleCopies copies) {
        this.context = context;
        this.network = network;
        this.index = store.labels();
        this.copies = copies;
    }

    /** This is called about every second, from one thread. It blocks while the capsule store answers. */
    public void tick() {
        long changes = index.changes();
        if (changes == checkedChanges && context.steadyMillis() < nextCheckMillis) {
            return;
        }
        checkedChanges = changes;
        Set<Bytes32> named =
                index.entries().flatMap(it -> it.current().values().stream()).collect(Collectors.toSet());
        observed.keySet().retainAll(named);
        boolean complete = updateOwners();
        complete &= observe(named);
        nextCheckMillis = context.steadyMillis() + (complete ? CHECK_MILLIS : RETRY_MILLIS);
    }

    /** Brings the owners and this zone's offers up to date, so that a command's answer is true when it is given. */
    public void refresh(Bytes32 zone) {
        if (!claimed.equals(needed(index.entries()))) {
            updateOwners();
        }
        index.of(zone).ifPresent(it -> observe(it.current().values()));
    }

    /** Returns whether the capsule store has confirmed the owners of all labels of this zone. */
    public boolean isProtected(Bytes32 zone) {
        return claimed.entrySet().containsAll(needed(index.of(zone).stream()).entrySet());
    }

    /** Returns who can serve each capsule that the zone's labels name. It omits capsules that were not checked yet. */
    public Map<Label, Holders> holders(Bytes32 zone) {
        Map<Label, Holders> holders = new HashMap<>();
        index.of(zone)
                .ifPresent(entry -> entry.current()
                        .forEach((label, id) ->
                                Optional.ofNullable(observed.get(id)).ifPresent(it -> holders.put(label, judge(it)))));
        return holders;
    }

    /** Returns whether any label names a capsule that nobody offers. It does not block. */
    public boolean hasUnheld() {
        return index.entries()
                .flatMap(it -> it.current().values().stream())
                .flatMap(id -> Stream.ofNullable(observed.get(id)))
                .anyMatch(it -> judge(it) == Holders.NONE);
    }

    private Holders judge(Observation seen) {
        long missedMillis = seen.missedSinceMillis().isPresent()
                ? context.steadyMillis() - seen.missedSinceMillis().getAsLong()
                : 0;
        return switch (seen.offer()) {
            case OWN -> Holders.HERE;
            case FOREIGN -> Holders.OTHERS;
            case NONE -> missedMillis < CATCH_UP_MILLIS ? Holders.UNHEARD : Holders.NONE;
            case ONLY_PUBLISHER -> missedMillis < OFFER_RENEWAL_MILLIS ? Holders.UNHEARD : Holders.NONE;
        };
    }

    /** Returns false if the capsule store did not answer. The earlier observations then stand. */
    private boolean observe(Collection<Bytes32> capsules) {
        try {
            for (Bytes32 id : capsules) {
                CapsuleCopies.Offer offer = copies.offerOf(id);
                observed.compute(id, (_, before) -> new Observation(offer, missedSince(offer, before)));
            }
            return true;
        } catch (ZoneFailure e) {
            return false;
        }
    }

    /** A node without connections hears of no offers, so its wait begins only once it has one. */
    private OptionalLong missedSince(CapsuleCopies.Offer offer, @Nullable Observation before) {
        if (offer == CapsuleCopies.Offer.OWN || offer == CapsuleCopies.Offer.FOREIGN) {
            return OptionalLong.empty();
        }
        if (before != null && before.missedSinceMillis().isPresent()) {
            return before.missedSinceMillis();
        }
        return network.isOffline() ? OptionalLong.empty() : OptionalLong.of(context.steadyMillis());
    }

    /** Returns false if anything is left to do. New claims come first, so that a capsule that changes its label stays kept. */
    private synchronized boolean updateOwners() {
        Map<String, Set<Bytes32>> needed = needed(index.entries());
        Set<String> existing;
        try {
            existing = copies.owners();
        } catch (ZoneFailure e) {
            return false;
        }
        claimed.keySet().retainAll(existing);
        boolean complete = true;
        for (Map.Entry<String, Set<Bytes32>> owner : needed.entrySet()) {
            complete &= owner.getValue().equals(claimed.get(owner.getKey())) || claim(owner.getKey(), owner.getValue());
        }
        for (String owner : existing) {
            if (owner.startsWith(OWNER_PREFIX) && !needed.containsKey(owner)) {
                complete &= claim(owner, Set.of());
            }
        }
        return complete;
    }

    /** A call that fails may still have taken effect, so the owner counts as unconfirmed until one succeeds. */
    private boolean claim(String owner, Set<Bytes32> capsules) {
        claimed.remove(owner);
        try {
            copies.claim(owner, capsules);
        } catch (ZoneFailure e) {
            return false;
        }
        if (!capsules.isEmpty()) {
            claimed.put(owner, capsules);
        }
        return true;
    }

    private static Map<String, Set<Bytes32>> needed(Stream<LabelIndex.Entry> zones) {
        Map<String, Set<Bytes32>> needed = new HashMap<>();
        zones.forEach(zone -> zone.needed()
                .forEach((label, capsules) -> needed.put(OWNER_PREFIX + label.text() + "." + zone.name(), capsules)));
        return needed;
    }
}
