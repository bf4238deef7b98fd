package org.nonos.mesh.apps.releases.label;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;

/**
 * Holds what one label has named. It belongs to the zone's name, so it can begin before the zone exists.
 *
 * @param ticket is the highest ticket among the label's changes
 * @param active is true if the label names the capsule of the last revision, and false if it names no capsule
 * @param revisions begins with the oldest
 * @param policy is the policy of the label's latest approvals, or zero. It outlasts the loss of their capsule
 */
public record LabelHistory(
        LabelName name, long ticket, boolean active, List<Revision> revisions, ReleaseCopies copies, Bytes32 policy) {

    public static final int MAX_REVISIONS = 200;

    /** Followers chain eight patches, and a delayed one asks for a release that is no longer current. */
    private static final int PATCHED_MOVES = 32;

    static final RowFormat<LabelHistory> FORMAT = new RowFormat<>(LabelHistory::write, LabelHistory::read);

    static LabelHistory empty(LabelName name) {
        return new LabelHistory(name, 0, false, List.of(), ReleaseCopies.NONE, Bytes32.ZERO);
    }

    public Optional<Revision> latest() {
        return revisions.reversed().stream().findFirst();
    }

    public Optional<Revision> current() {
        return latest().filter(_ -> active);
    }

    public boolean names(Bytes32 capsule) {
        return current().filter(it -> it.capsule().equals(capsule)).isPresent();
    }

    /** Returns the newest revision that named this capsule. */
    public Optional<Revision> revisionOf(Bytes32 capsule) {
        return revisions.reversed().stream()
                .filter(it -> it.capsule().equals(capsule))
                .findFirst();
    }

    /** Returns the newest revision whose capsule the label does not name now. */
    public Optional<Revision> previous() {
        return revisions.reversed().stream().filter(it -> !names(it.capsule())).findFirst();
    }

    /** Returns whether the label may have named capsules after this revision that the history lacks, as after restoring an old backup. */
    public boolean mayHaveGapAfter(long number) {
        return revisions.stream().anyMatch(it -> it.number() > number && it.cause() == Revision.Cause.FOUND);
    }

    public List<Bytes32> matching(ShortId id) {
        return revisions.stream()
                .map(Revision::capsule)
                .filter(it -> id.matches(it.hex()))
                .distinct()
                .toList();
    }

    public long nextNumber() {
        return latest().map(Revision::number).orElse(0L) + 1;
    }

    /** A move to the current capsule only updates its cost, but still supersedes the publishes that began before it. */
    public LabelHistory moved(Revision next, long moveTicket) {
        List<Revision> all = names(next.capsule())
                ? Stream.concat(
                                revisions.stream().limit(revisions.size() - 1L),
                                Stream.of(revisions.getLast().with(next.cost())))
                        .toList()
                : Stream.concat(revisions.stream(), Stream.of(next))
                        .skip(revisions.size() < MAX_REVISIONS ? 0 : 1)
                        .toList();
        return new LabelHistory(
                name, Math.max(ticket, moveTicket), true, all, copies.releasing(next.capsule(), moveTicket), policy);
    }

    /** Records what the current revision costs now. */
    public LabelHistory costing(ReleaseCost cost) {
        return with(policy, it -> it.equals(revisions.getLast()) ? it.with(cost) : it);
    }

    /** Returns the history after the label was removed, or pointed at something that is no capsule. */
    LabelHistory ended(long endTicket) {
        return new LabelHistory(name, Math.max(ticket, endTicket), false, revisions, copies, policy);
    }

    public LabelHistory with(ReleaseCopies next) {
        return new LabelHistory(name, ticket, active, revisions, next, policy);
    }

    public LabelHistory under(Bytes32 policyId) {
        return new LabelHistory(name, ticket, active, revisions, copies, policyId);
    }

    /** Records the outcome of the current revision. A server that joins later or tries again does not undo an earlier result. */
    public LabelHistory concluded(Revision.Outcome outcome) {
        Revision last = revisions.getLast();
        if (outcome == Revision.Outcome.PENDING && last.outcome() != Revision.Outcome.UNKNOWN) {
            return this;
        }
        List<Revision> all = new ArrayList<>(revisions);
        boolean unproven =
                outcome == Revision.Outcome.UNHEALTHY && !last.outcome().hasCompleted();
        all.set(all.size() - 1, last.with(last.token(), unproven ? Revision.Outcome.FAILED : outcome));
        return new LabelHistory(
                name,
                ticket,
                active,
                List.copyOf(all),
                outcome == Revision.Outcome.COMPLETE ? copies.completed(last.capsule()) : copies,
                policy);
    }

    /** Returns the latest result that any revision of this capsule has had. */
    public Revision.Outcome outcomeOf(Bytes32 capsule) {
        return revisions.reversed().stream()
                .filter(it -> it.capsule().equals(capsule))
                .map(Revision::outcome)
                .filter(it -> it.hasCompleted() || it.hasFailed())
                .findFirst()
                .orElse(Revision.Outcome.UNKNOWN);
    }

    /**
     * Records that servers have refused these capsules at some time. The label may have moved on before anybody read their reports. A
     * capsule that has a result keeps it, because the refusal may be older than that result.
     */
    public LabelHistory refused(Predicate<Bytes32> isRefused) {
        return with(
                policy,
                it -> isRefused.test(it.capsule())
                                && outcomeOf(it.capsule()) == Revision.Outcome.UNKNOWN
                                && revisionOf(it.capsule()).equals(Optional.of(it))
                        ? it.with(it.token(), Revision.Outcome.FAILED)
                        : it);
    }

    /** Returns whether the label has last left this capsule through an undo to an older release. */
    public boolean wasUndone(Bytes32 capsule) {
        int next = revisionOf(capsule).map(revisions::indexOf).orElse(revisions.size()) + 1;
        return next < revisions.size() && goesBack(next);
    }

    /** Returns whether the current revision is an undo that went to an older release, or that restored a removed label. */
    public boolean endsWithUndo() {
        return active && revisions.size() > 1 && goesBack(revisions.size() - 1);
    }

    /** An undo with a target can also go forward, to a release that an earlier undo has left. */
    private boolean goesBack(int index) {
        return revisions.get(index).cause() == Revision.Cause.UNDO
                && releasedAs(revisions.get(index).capsule(), index)
                        <= releasedAs(revisions.get(index - 1).capsule(), index);
    }

    /** Returns the number of the capsule's last revision before this index that was no undo, or 0 if the history has forgotten it. */
    private long releasedAs(Bytes32 capsule, int beforeIndex) {
        return revisions.subList(0, beforeIndex).stream()
                .filter(it -> it.capsule().equals(capsule) && it.cause() != Revision.Cause.UNDO)
                .mapToLong(Revision::number)
                .max()
                .orElse(0);
    }

    /** Returns the copies that other labels must not prune. A label that has ended needs no releases. */
    Set<Bytes32> kept() {
        return Stream.concat(
                        copies.kept().stream().filter(_ -> active),
                        copies.uploads().stream().map(ReleaseCopies.Upload::capsule))
                .collect(Collectors.toSet());
    }

    /** Names the patch for a move to this capsule. The followers of a removed label still have its last capsule. */
    public PatchName patchTo(Bytes32 capsule) {
        Optional<Revision> base = names(capsule) ? previous() : latest();
        return new PatchName(base.map(Revision::capsule).filter(it -> !it.equals(capsule)), capsule);
    }

    /** Returns both patches of the current release and of each upload that may follow it, and the small patches of recent moves. */
    Set<PatchName> keptPatches() {
        Set<PatchName> kept = new HashSet<>();
        Stream.concat(
                        current().map(Revision::capsule).stream(),
                        copies.uploads().stream()
                                .filter(it -> it.ticket() >= ticket)
                                .map(ReleaseCopies.Upload::capsule))
                .forEach(it -> kept.addAll(List.of(patchTo(it), new PatchName(Optional.empty(), it))));
        for (int i = Math.max(1, revisions.size() - PATCHED_MOVES); active && i < revisions.size(); i++) {
            Revision revision = revisions.get(i);
            if (revision.cost().updateBytes() <= revision.cost().unpatchedBytes() / 2) {
                kept.add(new PatchName(Optional.of(revisions.get(i - 1).capsule()), revision.capsule()));
            }
        }
        return kept;
    }

    private void write(ByteWriter out) {
        out.text(name.label().text()).text(name.zone().text()).i64(ticket).u8(active ? 1 : 0);
        Fields.writeList(out, revisions, it -> it.write(out));
        copies.write(out);
        revisions.forEach(it -> it.cost().write(out));
        out.bytes32(policy);
        revisions.forEach(it -> out.text(it.token()).text(it.outcome().name()));
    }

    private static LabelHistory read(ByteReader in) {
        LabelHistory history = new LabelHistory(
                new LabelName(new Label(in.text(RowFormat.MAX_LENGTH)), new Petname(in.text(RowFormat.MAX_LENGTH))),
                in.i64(),
                in.flag(),
                Fields.readList(in, MAX_REVISIONS, () -> Revision.read(in)),
                ReleaseCopies.read(in),
                Bytes32.ZERO);
        return history.with(Bytes32.ZERO, it -> it.with(ReleaseCost.read(in)))
                .with(
                        in.bytes32(),
                        it -> it.with(
                                in.text(RowFormat.MAX_LENGTH),
                                Revision.Outcome.valueOf(in.text(RowFormat.MAX_LENGTH))));
    }

    private LabelHistory with(Bytes32 policyId, UnaryOperator<Revision> change) {
        return new LabelHistory(
                name, ticket, active, revisions.stream().map(change).toList(), copies, policyId);
    }
}
