package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Answer;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StoredContent;
import org.nonos.mesh.state.catalogue.CapsuleMarks;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.fetch.Transfers;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.time.AnchorChain;

/**
 * What leaves this node's disk. When room is short, unfinished fetches go first, then copies that were fetched only to be viewed or
 * run, then other fetched copies; within each, the oldest. Last comes what a fetch had stored before it began to wait for
 * room: two such fetches might otherwise wait for each other. What the node has published, what is pinned and what is being fetched,
 * read, served or run stays, and nothing goes unless that makes room enough.
 */
public final class Retention {
    /** An hour of default cycles. */
    static final int MAX_WITHDRAWAL_DELAY_CYCLES = 60;

    private final NodeId self;
    private final Catalogue catalogue;
    private final CapsuleMarks marks;
    private final Transfers transfers;
    private final AnchorChain cycles;
    private final RandomGenerator random;

    public Retention(
            NodeId self, Catalogue catalogue, Transfers transfers, AnchorChain cycles, RandomGenerator random) {
        this.self = self;
        this.catalogue = catalogue;
        this.marks = catalogue.marks();
        this.transfers = transfers;
        this.cycles = cycles;
        this.random = random;
    }

    public void take(StateInput.OfRetention input, long nowMillis, Effects<StateEffect> out) {
        switch (input) {
            case StateInput.Pin(Bytes32 id, boolean pinned, var ask) ->
                out.add(new Answer<>(ask, pin(id, pinned, out)));
            case StateInput.Remove(Bytes32 id, var ask) -> out.add(new Answer<>(ask, remove(id, out)));
            case StateInput.MakeRoom wanted -> out.add(new Answer<>(wanted.ask(), makeRoom(wanted, nowMillis, out)));
            case StateInput.OpenLease(long lease, Bytes32 id, var ask) -> out.add(new Answer<>(ask, lease(lease, id)));
            case StateInput.CloseLease(long lease, boolean delivered) ->
                catalogue.leases().close(lease, delivered);
            case StateInput.Seeding(boolean seeds) -> out.add(new Persist(catalogue.seed(seeds)));
        }
    }

    /** Before the fetch begins. Whatever the operator has asked for in the ordinary way is offered. */
    public void fetching(StateInput.Fetch fetch, boolean isRunning, Effects<StateEffect> out) {
        Bytes32 id = fetch.capsuleId();
        StoredManifest known = catalogue.manifest(id);
        if (known != null && !(fetch.unlisted() && (catalogue.holds(id) || isRunning))) {
            boolean wasUnlisted = marks.isUnlisted(id);
            out.add(new Persist(marks.unlist(id, fetch.unlisted())));
            if (wasUnlisted && catalogue.holds(id)) {
                // Without it, the copy would be unlisted again after a loss of the records.
                out.add(new StateEffect.KeepManifest(known.manifest()));
            }
        }
    }

    private Reply<Bytes32> lease(long lease, Bytes32 id) {
        return catalogue.leases().open(lease, id)
                ? Reply.given(id)
                : Reply.refused(Reply.Why.TOO_MANY, "Too many capsules are being read at once; try again.");
    }

    private Reply<Bytes32> pin(Bytes32 id, boolean pinned, Effects<StateEffect> out) {
        if (catalogue.manifest(id) == null) {
            return unknown();
        }
        if (pinned && !catalogue.holds(id)) {
            return Reply.refused(Reply.Why.BAD_REQUEST, "This node does not hold the capsule; fetch it first.");
        }
        out.add(new Persist(marks.pin(id, pinned)));
        return Reply.given(id);
    }

    private Reply<Bytes32> remove(Bytes32 id, Effects<StateEffect> out) {
        if (catalogue.manifest(id) == null) {
            return unknown();
        }
        if (marks.isPinned(id)) {
            return Reply.refused(Reply.Why.BAD_REQUEST, "The capsule is pinned; unpin it first.");
        }
        if (catalogue.isInUse(id)) {
            return Reply.refused(
                    Reply.Why.BAD_REQUEST, "The capsule is being fetched or checked; cancel that, or wait.");
        }
        delete(id, "capsule-removed", out);
        return Reply.given(id);
    }

    private static Reply<Bytes32> unknown() {
        return Reply.refused(
                Reply.Why.NOT_FOUND,
                "No manifest of this capsule is known here. Check the id, or try again after its"
                        + " announcement has arrived.");
    }

    private Eviction makeRoom(StateInput.MakeRoom wanted, long nowMillis, Effects<StateEffect> out) {
        List<StoredContent> copies = wanted.files().stream()
                .filter(file -> mayGo(file.capsuleId(), wanted.anyCopy()))
                .toList();
        List<StoredContent> order = unusedInOrder(copies, nowMillis);
        long missing = wanted.bytes();
        for (int count = 1; count <= order.size(); count++) {
            missing -= order.get(count - 1).bytes();
            if (missing <= 0) {
                order.subList(0, count).forEach(file -> evict(file.capsuleId(), out));
                return Eviction.DONE;
            }
        }
        return copies.stream().mapToLong(StoredContent::bytes).sum() >= wanted.bytes()
                ? Eviction.LATER
                : Eviction.IMPOSSIBLE;
    }

    private List<StoredContent> unusedInOrder(List<StoredContent> copies, long nowMillis) {
        Set<Bytes32> suspended = transfers.suspended();
        Predicate<Bytes32> used = catalogue
                .leases()
                .at(nowMillis)
                .or(catalogue.running()::contains)
                .or(id -> catalogue.isInUse(id) && !suspended.contains(id));
        return copies.stream()
                .filter(file -> !used.test(file.capsuleId()))
                .sorted(Comparator.comparing((StoredContent file) -> suspended.contains(file.capsuleId()))
                        .thenComparing(file -> catalogue.holds(file.capsuleId()))
                        .thenComparing(file -> !marks.isUnlisted(file.capsuleId()))
                        .thenComparingLong(StoredContent::writtenAtMillis))
                .toList();
    }

    private void evict(Bytes32 id, Effects<StateEffect> out) {
        delete(id, "capsule-evicted", out);
        transfers.evicted(id);
        if (transfers.fetchesUnlisted()) {
            // A withdrawal is signed: at this moment it would tell the holder of the unlisted capsule who fetches.
            catalogue.reviews().postpone(id, cycles.current() + 2 + random.nextInt(MAX_WITHDRAWAL_DELAY_CYCLES - 1));
        }
    }

    /** Content without a manifest may be this node's own, whose records were lost. */
    private boolean mayGo(Bytes32 id, boolean anyCopy) {
        StoredManifest known = catalogue.manifest(id);
        return known != null
                && !known.manifest().description().publisher().equals(self)
                && !marks.isPinned(id)
                && (anyCopy || marks.isUnlisted(id));
    }

    void delete(Bytes32 id, String event, Effects<StateEffect> out) {
        Manifest manifest = Objects.requireNonNull(catalogue.manifest(id)).manifest();
        // A fetch that begins anew stays unlisted.
        List<Write> writes = new ArrayList<>(catalogue.isInUse(id) ? List.of() : marks.clear(id));
        catalogue.loseHold(id, writes);
        writes.addAll(catalogue.noGenerations(manifest));
        out.add(new Persist(writes));
        out.add(new StateEffect.DeleteContent(id));
        out.add(new StateEffect.Notify(event, RecordIntake.about(manifest)));
    }
}
