package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.HeadBudget;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneServer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** Which zones the owner serves itself. Each costs three circuits, so those without a mirror have priority. */
public final class SelfHosting {
    /** Zones with one mirror are served too, in case that it fails, while fewer than so many are served. */
    private static final int MAX_STANDBY = 8;

    private static final int MAX_READERS = 16;

    private final ZoneContext context;
    private final HiddenServices services;
    private final OwnerStore store;
    private final int maxZones;
    private final Set<Bytes32> served = ConcurrentHashMap.newKeySet();
    private final SequencedSet<Bytes32> standby = new LinkedHashSet<>();

    public SelfHosting(ZoneContext context, HiddenServices services, OwnerStore store, int maxZones) {
        this.context = context;
        this.services = services;
        this.store = store;
        this.maxZones = maxZones;
    }

    HiddenServices services() {
        return services;
    }

    boolean serves(Bytes32 zone) {
        return served.contains(zone);
    }

    /**
     * Starts or stops the zone's service. Damage does not stop it, since the other chunks are still of use.
     *
     * @param recent the zone has just changed, and so displaces the one that has stood by longest
     */
    synchronized void review(OwnedZone owned, boolean recent) {
        Bytes32 zone = owned.hash();
        ZoneHead head = owned.head();
        boolean servable = head.isLive(context.nowMillis())
                && !head.packs().isEmpty()
                && (store.packs().hasAll(head) || (serves(zone) && !owned.isOvertaken()));
        if (recent
                && servable
                && owned.holders().size() == 1
                && !serves(zone)
                && served.size() >= Math.min(maxZones, MAX_STANDBY)
                && !standby.isEmpty()) {
            stop(standby.getFirst());
        }
        if (servable && owned.holders().isEmpty()) {
            start(zone);
        } else if (servable
                && owned.holders().size() == 1
                && (serves(zone) || served.size() < Math.min(maxZones, MAX_STANDBY))) {
            start(zone);
            standby.add(zone);
        } else {
            stop(zone);
        }
    }

    /** Returns false if too many are served. */
    synchronized boolean start(Bytes32 zone) {
        standby.remove(zone);
        if (!serves(zone) && served.size() >= maxZones && !standby.isEmpty()) {
            stop(standby.getFirst());
        }
        if (served.size() < maxZones && served.add(zone)) {
            services.start(
                    zone,
                    new ZoneServer(
                            context,
                            MAX_READERS,
                            new HeadBudget(context, _ -> Optional.empty()),
                            request -> answer(zone, request),
                            _ -> {}));
        }
        return serves(zone);
    }

    synchronized void stop(Bytes32 zone) {
        standby.remove(zone);
        if (served.remove(zone)) {
            services.stop(zone);
        }
    }

    int maxZones() {
        return maxZones;
    }

    private ZoneReply answer(Bytes32 zone, ZoneRequest request) {
        return request instanceof ZoneRequest.GetChunk get
                        && get.zone().hash().equals(zone)
                        && store.find(zone)
                                .filter(it -> it.servedPacks(context.nowMillis())
                                        .contains(get.id().pack()))
                                .isPresent()
                ? store.packs().serve(get)
                : ZoneReply.Refusal.NOT_HELD;
    }
}
