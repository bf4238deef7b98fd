package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Schedule;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.HolderRecords;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.remote.ChunkFetcher;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ReadAhead;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.Scrubber;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;

/** A mirror's hourly work for each zone: follows its head, fetches what is missing, announces the copy, and audits the others. */
public final class MirrorUpkeep {
    private final ZoneContext context;
    private final ZoneNetwork network;
    private final MirrorStore store;
    private final Auditor auditor;
    private final boolean repairs;
    private final HeadClient heads;
    private final Schedule schedule;
    private final Scrubber scrubber;
    private final Saturation saturation = new Saturation();
    private final Map<Bytes32, String> failures = new ConcurrentHashMap<>();
    private final Set<Bytes32> uploads = ConcurrentHashMap.newKeySet();
    private volatile boolean savingTraffic;

    /** @param repairs whether it audits and recruits other mirrors */
    public MirrorUpkeep(ZoneContext context, ZoneNetwork network, MirrorStore store, Auditor auditor, boolean repairs) {
        this.context = context;
        this.network = network;
        this.store = store;
        this.auditor = auditor;
        this.repairs = repairs;
        this.heads = new HeadClient(context, network, Isolation.PUBLIC);
        this.schedule = new Schedule(context);
        this.scrubber = new Scrubber(context, store.packs());
        store.zones().forEach(zone -> schedule.wake(zone, context.jitter(20 * Intervals.SECOND)));
    }

    public void tick() {
        schedule.runDue(this::visit);
        store.drafts.expire();
    }

    /** Stops or resumes all transfers of strangers' zones. Their copies are kept, and withdrawals still take effect. */
    public void saveTraffic(boolean saving) {
        savingTraffic = saving;
    }

    /** Returns whether the zone's chunks must not travel now. Zones that are seeded or stored under a ticket are never paused. */
    boolean isPaused(Bytes32 zone) {
        return savingTraffic
                && store.find(zone)
                        .filter(it -> !it.grant().equals(Grant.OPEN_ID))
                        .isEmpty();
    }

    void wake(Bytes32 zone, long delayMillis) {
        schedule.wake(zone, delayMillis);
    }

    /** The mirror fetches the zone itself only if the upload pauses for a minute. */
    void expectUpload(Bytes32 zone) {
        uploads.add(zone);
        wake(zone, Intervals.MINUTE);
    }

    /** A reader of the zone was turned away. */
    public void refused(ZoneId zone) {
        if (repairs && store.zones().contains(zone.hash()) && saturation.refused(zone.hash(), context.steadyMillis())) {
            wake(zone.hash(), 0);
        }
    }

    /** Why the last visit left the zone incomplete or outdated. */
    public Optional<String> failure(Bytes32 zone) {
        return Optional.ofNullable(failures.get(zone));
    }

    private long visit(Bytes32 zone) {
        failures.remove(zone);
        store.find(zone).flatMap(MirroredZone::head).ifPresent(scrubber::advance);
        Optional<HeadAnswers> answers = store.find(zone)
                .filter(MirroredZone::isActive)
                .map(it -> heads.survey(it.shown(), it.highest().mirrors()));
        answers.ifPresent(it -> attempt(zone, () -> update(zone, it)));
        Optional<MirroredZone> reviewed = store.review(zone);
        if (answers.isEmpty() || reviewed.filter(MirroredZone::isActive).isEmpty()) {
            auditor.forget(zone);
            scrubber.forget(zone);
            uploads.remove(zone);
            failures.remove(zone);
            return reviewed.isEmpty() ? Schedule.NEVER : Intervals.DAY;
        }
        MirroredZone mirrored = reviewed.get();
        if (mirrored.serves(store.packs()) && context.clock().isConfirmed() && !isPaused(zone)) {
            attempt(zone, () -> maintain(mirrored, answers.get()));
        }
        boolean heard = answers.get().reached().stream().anyMatch(node -> !node.equals(context.self()));
        long delayMillis = schedule.delayAfter(
                zone, heard && store.missingBytes(mirrored) == 0 && !failures.containsKey(zone), Intervals.HOUR);
        long leftMillis = mirrored.highest().expiresAtMillis() - context.nowMillis();
        return leftMillis > 0 ? Math.min(delayMillis, leftMillis) : delayMillis;
    }

    private void attempt(Bytes32 zone, Runnable step) {
        try {
            step.run();
        } catch (ZoneFailure e) {
            failures.put(zone, e.sentence());
        }
    }

    private void update(Bytes32 zone, HeadAnswers answers) {
        store.find(zone)
                .ifPresent(old -> Stream.concat(answers.above(old.shown()).stream(), store.newerHead(zone).stream())
                        .max(Comparator.naturalOrder())
                        .filter(head -> !store.follow(head) && head.compareTo(old.highest()) > 0)
                        .ifPresent(head -> promise(head, old, answers)));
        if (!uploads.contains(zone) || store.idleMillis(zone) >= Intervals.MINUTE) {
            uploads.remove(zone);
            store.find(zone)
                    .filter(it -> it.isActive() && store.missingBytes(it) > 0 && !isPaused(zone))
                    .ifPresent(it -> fetchMissing(zone, it, answers));
        }
    }

    private void promise(ZoneHead head, MirroredZone old, HeadAnswers answers) {
        try (ReadAhead source = source(head, answers)) {
            Map<Bytes32, Integer> chunks = head.packs().stream()
                    .collect(Collectors.toMap(
                            pack -> pack, pack -> old.chunksOf(pack) > 0 ? old.chunksOf(pack) : source.chunksOf(pack)));
            Seeding.requirePromised(store.promise(head, chunks, Optional.empty(), old.untilMillis()));
        }
    }

    private void fetchMissing(Bytes32 zone, MirroredZone mirrored, HeadAnswers answers) {
        try (ReadAhead source = source(mirrored.highest(), answers)) {
            for (Bytes32 pack : mirrored.highest().packs()) {
                source.takeRange(
                        pack,
                        store.packs().storedChunks(zone, pack),
                        mirrored.chunksOf(pack),
                        (id, chunk) -> append(zone, id, chunk));
            }
        }
    }

    private void append(Bytes32 zone, ChunkId id, PackChunk chunk) {
        try {
            if (store.append(zone, id, chunk)) {
                return;
            }
        } catch (ZoneFailure diskFailed) {
            context.count(ZoneEvent.STORAGE_FAILED);
            throw diskFailed;
        }
        throw ZoneFailure.conflict(
                ErrorCodes.VERSION_CHANGED, "The version was replaced or deleted while it was fetched.");
    }

    private ReadAhead source(ZoneHead head, HeadAnswers answers) {
        List<Destination> holders = Stream.<Destination>concat(
                        answers.holders(head).stream()
                                .filter(node -> !node.equals(context.self()))
                                .map(Destination.Mirror::new),
                        store
                                .grants()
                                .find(Grant.idOfSeed(head.zone().hash()))
                                .flatMap(Grant::source)
                                .map(Destination.Owner::new)
                                .stream())
                .toList();
        return new ReadAhead(new ChunkFetcher(context, network, Isolation.PUBLIC, head.zone(), holders));
    }

    private void maintain(MirroredZone mirrored, HeadAnswers answers) {
        ZoneHead head = mirrored.head().orElseThrow();
        Bytes32 zone = head.zone().hash();
        if (answers.above(head).isPresent() || store.newerHead(zone).isPresent()) {
            return;
        }
        announce(head, answers);
        if (repairs
                && mirrored.untilMillis() == MirroredZone.PERMANENT
                && !mirrored.grant().equals(Grant.idOfSeed(zone))) {
            auditor.run(head);
        }
        if (saturation.take(zone)) {
            auditor.relieve(head, answers.holders(head));
        }
    }

    /** To the directories that lack the head, or a holder record of this node that lasts another day. */
    private void announce(ZoneHead head, HeadAnswers answers) {
        Predicate<Holder> own = HolderRecords.validFor(head, context.nowMillis() + Intervals.DAY)
                .and(it -> it.holder().equals(context.self()));
        List<NodeId> lacking = answers.directories().stream()
                .filter(answers.reached()::contains)
                .filter(node -> !answers.answered(
                        node,
                        it -> it.head().equals(head) && it.holders().stream().anyMatch(own)))
                .toList();
        if (!lacking.isEmpty()) {
            heads.put(head, recordsFor(head), lacking, List.of());
        }
    }

    private List<Holder> recordsFor(ZoneHead head) {
        Holder held = HolderRecords.sign(head, context.nowMillis(), context.signer());
        boolean ticketed = store.find(head.zone().hash())
                .flatMap(it -> store.grants().find(it.grant()))
                .filter(it -> it.kind() == Grant.Kind.TICKET)
                .isPresent();
        return ticketed
                ? List.of(held, HolderRecords.voucher(head, context.nowMillis(), context.signer()))
                : List.of(held);
    }
}
