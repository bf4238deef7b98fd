package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.remote.ChunkFetcher;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ReadAhead;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** Mirroring a zone at the operator's own wish, under a grant for that zone alone. */
public record Seeding(ZoneContext context, ZoneNetwork network, MirrorStore store, MirrorUpkeep upkeep) {
    private static final long MIN_DEFAULT_QUOTA_BYTES = 1L << 30;

    /** Room for the version, for one that replaces it, and for growth. */
    private static final int DEFAULT_QUOTA_FACTOR = 3;

    /** Returns once the copy is promised; it is fetched in the background. */
    public void start(
            ZoneHead head, Optional<ServiceAddress> owner, List<Destination> holders, Optional<Long> quotaBytes) {
        Bytes32 zone = head.zone().hash();
        Map<Bytes32, Integer> chunks;
        try (ReadAhead source =
                new ReadAhead(new ChunkFetcher(context, network, Isolation.PUBLIC, head.zone(), holders))) {
            chunks = head.packs().stream().collect(Collectors.toMap(pack -> pack, source::chunksOf));
        }
        long bytes = chunks.values().stream()
                .mapToLong(count -> (long) count * PackChunk.BYTES)
                .sum();
        Grant grant = store.grants()
                .put(new Grant(
                        Grant.idOfSeed(zone),
                        Grant.Kind.SEED,
                        "",
                        quotaBytes.orElse(Math.max(MIN_DEFAULT_QUOTA_BYTES, DEFAULT_QUOTA_FACTOR * bytes)),
                        owner));
        ZoneReply reply = store.promise(head, chunks, Optional.of(grant.id()), MirroredZone.PERMANENT);
        if (store.ledger().of(grant.id()).zones() == 0) {
            store.grants().remove(grant.id());
        }
        requirePromised(reply);
        upkeep.wake(zone, 0);
        upkeep.tick();
    }

    public void stop(Bytes32 zone) {
        store.revoke(
                store.grants()
                        .find(Grant.idOfSeed(zone))
                        .orElseThrow(() -> new ZoneFailure(
                                ZoneFailure.Reason.NO_SUCH_ZONE,
                                "This node does not seed that zone; mesh deny removes one that it mirrors.")),
                true);
    }

    static void requirePromised(ZoneReply reply) {
        if (reply == ZoneReply.Refusal.OUTDATED) {
            throw ZoneFailure.conflict(
                    ErrorCodes.VERSION_CHANGED, "This node knows a newer version of the zone; try again.");
        }
        if (reply == ZoneReply.Refusal.STORAGE_FAILED) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_ROOM,
                    "The newest version does not fit this node's disk; free some space, or raise mesh.gateway.zones.quota-bytes if it is set.");
        }
        if (!(reply instanceof ZoneReply.Stored)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_ROOM,
                    "The newest version does not fit the quota; raise it with mesh mirror quota.");
        }
    }
}
