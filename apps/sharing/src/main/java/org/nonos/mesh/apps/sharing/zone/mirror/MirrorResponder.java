package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.directory.HeadDirectory;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ChunkVerifier;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.report.ReportStore;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;

/** Answers at the node's own address, as a directory and a mirror. It has no access to what the node owns or has read. */
public final class MirrorResponder {
    /** Limits what replayed heads can make a mirror do. */
    private static final long NEWS_DELAY_MILLIS = 5 * Intervals.SECOND;

    private static final int MAX_REPORT_WAITERS = 16;

    /** A waiting publisher also looks for moves of her label and for silent servers, so her requests are held only briefly. */
    private static final long REPORT_WAIT_MILLIS = 2 * Intervals.SECOND;

    private final ZoneContext context;
    private final HeadDirectory directory;
    private final MirrorStore store;
    private final MirrorUpkeep upkeep;
    private final WebMirror web;
    private final ReportStore reports;
    private final EarlyChunks early;
    private final HeadWaiters reportWaiters;
    private final ChunkVerifier verifier = new ChunkVerifier();
    private volatile Function<Bytes32, Optional<ZoneHead>> carried = _ -> Optional.empty();

    public MirrorResponder(
            ZoneContext context,
            HeadDirectory directory,
            MirrorStore store,
            MirrorUpkeep upkeep,
            WebMirror web,
            ReportStore reports) {
        this.context = context;
        this.directory = directory;
        this.store = store;
        this.upkeep = upkeep;
        this.web = web;
        this.reports = reports;
        this.early = new EarlyChunks(context, store);
        this.reportWaiters = new HeadWaiters(context, MAX_REPORT_WAITERS, REPORT_WAIT_MILLIS);
        directory.reportTo(store::follow);
    }

    /** Sets where the heads come from that the operator has brought in files, and lets other nodes have. */
    public void showCarried(Function<Bytes32, Optional<ZoneHead>> heads) {
        carried = heads;
    }

    public ZoneReply answer(ZoneRequest request) {
        try {
            return switch (request) {
                case ZoneRequest.GetHead it -> head(it.zone().hash(), it.known());
                case ZoneRequest.PutHead it -> putHead(it);
                case ZoneRequest.Keep it
                when upkeep.isPaused(it.head().zone().hash())
                        && store.grants().ofTicket(it.ticket()).isEmpty() -> ZoneReply.Refusal.BUSY;
                case ZoneRequest.GetChunk it when upkeep.isPaused(it.zone().hash()) -> ZoneReply.Refusal.BUSY;
                case ZoneRequest.Keep it -> keep(it);
                case ZoneRequest.Abandon it -> store.abandon(it);
                case ZoneRequest.PutChunk it -> putChunk(it);
                case ZoneRequest.PutDraft it -> store.drafts.put(it);
                case ZoneRequest.ProveDraft it -> proveDraft(it);
                case ZoneRequest.GetChunk it -> store.serve(it);
                case ZoneRequest.AwaitHead it -> await(it);
                case ZoneRequest.PutKey it -> store.putKey(it);
                case ZoneRequest.GetKey it -> store.getKey(it);

                case ZoneRequest.CheckWeb it -> web.offerFor(Grant.idOfTicket(it.ticket()));
                case ZoneRequest.SetWeb it -> web.accept(it.consent());
                case ZoneRequest.PutReport it -> putReport(it);
                case ZoneRequest.AwaitReports it ->
                    reportWaiters.await(it.topic().hash(), () -> reports.hasNews(it.topic(), it.cursor()));
                case ZoneRequest.GetReports it -> reports.get(it);
                case ZoneRequest.RemoveReports it ->
                    hasReplacedKey(it.head()) ? ZoneReply.Refusal.OUTDATED : reports.remove(it);
                case ZoneRequest.CheckTicket it ->
                    store.grants()
                            .ofTicket(it.ticket())
                            .<ZoneReply>map(grant -> new ZoneReply.Quota(
                                    grant.quotaBytes(),
                                    store.ledger().of(grant.id()).bytes()))
                            .orElse(ZoneReply.Refusal.NO_CONSENT);
            };
        } catch (ZoneFailure failure) {
            if (failure.reason() != ZoneFailure.Reason.NO_ROOM) {
                // The node is stopping.
                return ZoneReply.Refusal.BUSY;
            }
            context.count(ZoneEvent.STORAGE_FAILED);
            return ZoneReply.Refusal.STORAGE_FAILED;
        }
    }

    /** The valid ticket that a request shows, or the zone that it names if that is stored under a ticket or seeded. */
    public Optional<Bytes32> reservedAccount(byte[] message) {
        return RequestCodec.claimedTicket(message)
                .flatMap(store.grants()::ofTicket)
                .map(Grant::id)
                .or(() -> RequestCodec.claimedZone(message).map(ZoneId::hash).filter(store::isInvited));
    }

    private ZoneReply head(Bytes32 zone, Bytes32 known) {
        Optional<HeadDirectory.Listing> listed = directory.find(zone);
        Optional<MirroredZone> mirrored = store.find(zone);
        Optional<List<Bytes32>> held = mirrored.filter(it -> it.serves(store.packs()))
                .flatMap(MirroredZone::head)
                .map(ZoneHead::packs);
        return Stream.of(
                        listed.map(HeadDirectory.Listing::head),
                        mirrored.flatMap(MirroredZone::head),
                        carried.apply(zone),
                        store.newerHead(zone))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .<ZoneReply>map(head -> new ZoneReply.Head(
                        Optional.of(head).filter(it -> !it.hash().equals(known)),
                        held.equals(Optional.of(head.packs())),
                        listed.map(HeadDirectory.Listing::holders).orElse(List.of())))
                .orElse(ZoneReply.Refusal.NOT_HELD);
    }

    private boolean hasReplacedKey(ZoneHead shown) {
        return head(shown.zone().hash(), Bytes32.ZERO) instanceof ZoneReply.Head it
                && it.head().orElseThrow().version().epoch() > shown.version().epoch();
    }

    private ZoneReply await(ZoneRequest.AwaitHead request) {
        Bytes32 zone = request.zone().hash();
        return head(zone, Bytes32.ZERO) instanceof ZoneReply.Head
                ? store.waiters.await(
                        zone,
                        () -> head(zone, Bytes32.ZERO) instanceof ZoneReply.Head it
                                && it.head().orElseThrow().version().compareTo(request.known()) > 0)
                : ZoneReply.Refusal.NOT_HELD;
    }

    private ZoneReply putReport(ZoneRequest.PutReport request) {
        ZoneReply reply = reports.put(request.report());
        if (reply instanceof ZoneReply.Done) {
            reportWaiters.wake(request.report().header().topic().hash());
        }
        return reply;
    }

    private ZoneReply putHead(ZoneRequest.PutHead request) {
        Bytes32 zone = request.head().zone().hash();
        if (store.find(zone)
                .filter(it -> request.head().compareTo(it.highest()) > 0)
                .isPresent()) {
            upkeep.wake(zone, NEWS_DELAY_MILLIS);
        }
        boolean taken = store.follow(request.head()) || store.newerHead(zone).equals(Optional.of(request.head()));
        ZoneReply listed = directory.put(request.head(), request.holders());
        store.waiters.wake(zone);
        // A withdrawal has nothing to end at a node that stores nothing of the zone, or another withdrawal.
        boolean ended = request.head().isWithdrawn()
                && context.accepts(request.head())
                && store.find(zone).filter(MirroredZone::isActive).isEmpty()
                && directory.find(zone).filter(it -> !it.head().isWithdrawn()).isEmpty();
        return taken || ended ? new ZoneReply.Done() : listed;
    }

    private ZoneReply keep(ZoneRequest.Keep request) {
        Bytes32 zone = request.head().zone().hash();
        if (directory
                .find(zone)
                .map(HeadDirectory.Listing::head)
                .filter(it -> it.version().compareTo(request.head().version()) > 0)
                .isPresent()) {
            return ZoneReply.Refusal.OUTDATED;
        }
        Map<Bytes32, Integer> chunks = request.manifests().stream()
                .collect(Collectors.toMap(
                        Manifest::capsuleId, it -> it.description().layout().chunks()));
        long untilMillis = request.mode() == ZoneRequest.Mode.TEMPORARY
                ? context.nowMillis() + Intervals.DAY
                : MirroredZone.PERMANENT;
        Optional<Bytes32> ticket =
                Optional.of(request.ticket()).filter(it -> it.length > 0).map(Grant::idOfTicket);
        ZoneReply reply = store.promise(request.head(), chunks, ticket, untilMillis);
        if (reply instanceof ZoneReply.Stored && request.mode() == ZoneRequest.Mode.FETCH) {
            upkeep.wake(zone, NEWS_DELAY_MILLIS);
        } else if (reply instanceof ZoneReply.Stored) {
            upkeep.expectUpload(zone);
        }
        return reply;
    }

    private ZoneReply putChunk(ZoneRequest.PutChunk request) {
        Bytes32 zone = request.zone().hash();
        if (!store.zones().contains(zone)) {
            return ZoneReply.Refusal.NO_CONSENT;
        }
        if (!verifier.verifies(request.id(), request.chunk()) || !early.put(zone, request.id(), request.chunk())) {
            return ZoneReply.Refusal.INVALID;
        }
        if (store.packs().has(zone, request.id().pack())) {
            upkeep.wake(zone, NEWS_DELAY_MILLIS);
        }
        return new ZoneReply.Done();
    }

    private ZoneReply proveDraft(ZoneRequest.ProveDraft request) {
        ZoneReply reply = new ZoneReply.Done();
        for (int i = 0; i < request.proofs().size() && reply instanceof ZoneReply.Done; i++) {
            ChunkId id = new ChunkId(request.first().pack(), request.first().index() + i);
            reply = store.drafts
                    .take(request.draft(), id.index(), request.proofs().get(i))
                    .map(chunk ->
                            putChunk(new ZoneRequest.PutChunk(request.draft().zone(), id, chunk)))
                    .orElse(ZoneReply.Refusal.NOT_HELD);
        }
        return reply;
    }
}
