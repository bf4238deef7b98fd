package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.DraftId;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.ChunkFetcher;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;

/** Moves an owner's packs to and from mirrors, over the circuits that belong to each zone. */
public final class MirrorAccess {
    private static final int MAX_EARLY_UPLOADS = 16;

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final TicketTable tickets;
    private final WebHosts webHosts;
    private final PackStore packs;

    /** These belong to the latest shares. */
    private final Map<Bytes32, EarlyUpload> earlyUploads =
            Collections.synchronizedMap(new BoundedMap<>(MAX_EARLY_UPLOADS));

    public MirrorAccess(
            ZoneContext context, ZoneNetwork network, TicketTable tickets, WebHosts webHosts, PackStore packs) {
        this.context = context;
        this.network = network;
        this.tickets = tickets;
        this.webHosts = webHosts;
        this.packs = packs;
    }

    HeadClient heads(Bytes32 zone) {
        return new HeadClient(context, network, tickets.isolationOf(zone));
    }

    /** Returns the mirrors in the order in which they are asked. The one for browsers comes first, so that it gets the upload. */
    List<NodeId> candidates(ZoneId zone, Collection<NodeId> earlier) {
        List<NodeId> all = tickets.candidates(zone, earlier);
        return Stream.concat(webHosts.mirrorOf(zone.hash()).filter(all::contains).stream(), all.stream())
                .distinct()
                .toList();
    }

    /** Starts to upload to the invited mirrors that {@link Placement} will ask first. */
    EarlyUpload uploadEarly(ZoneId zone, int copies) {
        Isolation isolation = tickets.isolationOf(zone.hash());
        EarlyUpload early = new EarlyUpload(
                packs,
                zone.hash(),
                candidates(zone, List.of()).stream()
                        .filter(tickets::isInvitedBy)
                        .limit(Math.min(copies, Placement.UPLOADS))
                        .map(mirror -> new DraftSender(
                                context, network, isolation, mirror, new DraftId(tickets.secretFor(mirror), zone)))
                        .toList());
        earlyUploads.put(zone.hash(), early);
        return early;
    }

    /**
     * Asks the mirrors at the same time to store the client's version, and audits those that say that they have it.
     *
     * @param gate is asked before each chunk is sent, and stops the upload by returning false
     */
    OwnerInput.Kept keep(
            MirrorClient client, OwnerEffect.Keep request, MirrorClient.Progress progress, Predicate<ChunkId> gate) {
        Optional<EarlyUpload> early =
                Optional.ofNullable(earlyUploads.get(client.head().zone().hash()));
        Set<NodeId> promised = ConcurrentHashMap.newKeySet();
        Map<NodeId, MirrorClient.Result> results = new ParallelUploads(context.executor(), progress)
                .run(request.mirrors(), (mirror, own) -> {
                    early.ifPresent(it -> it.complete(mirror, client.head()));
                    MirrorClient.Result result =
                            client.keep(mirror, request.mode(), tickets.secretFor(mirror), own, chunk -> {
                                promised.add(mirror);
                                return gate.test(chunk);
                            });
                    if (result == MirrorClient.Result.COMPLETE || result == MirrorClient.Result.FETCHING) {
                        promised.add(mirror);
                    }
                    // The owner may switch off because of this answer, so it is checked.
                    boolean unproven = result == MirrorClient.Result.COMPLETE
                            && client.audit(mirror, context.random().nextLong()) != MirrorClient.Verdict.PASSED;
                    return unproven ? MirrorClient.Result.UNREACHABLE : result;
                });
        return new OwnerInput.Kept(results, promised);
    }

    /** A mirror that does not get or understand this request drops the incomplete version after a day. */
    void abandon(ZoneHead head, List<NodeId> mirrors, Isolation isolation) {
        mirrors.forEach(mirror -> network.ask(
                new Destination.Mirror(mirror),
                isolation,
                new ZoneRequest.Abandon(head.zone(), tickets.secretFor(mirror), head.hash())));
    }

    /** Fetches the packs of the head that this node lacks, as far as their holders answer. */
    void fetchPacks(ZoneHead head, HeadAnswers answers) {
        Bytes32 zone = head.zone().hash();
        List<Destination> holders = answers.holders(head).stream()
                .<Destination>map(Destination.Mirror::new)
                .toList();
        new VersionWriter(context, packs, zone)
                .recover(
                        head.packs(),
                        new ChunkFetcher(context, network, tickets.isolationOf(zone), head.zone(), holders));
    }
}
