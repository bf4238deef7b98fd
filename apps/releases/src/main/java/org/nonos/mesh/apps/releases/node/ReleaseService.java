package org.nonos.mesh.apps.releases.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.apps.releases.label.FailedReleases;
import org.nonos.mesh.apps.releases.label.HistoryTable;
import org.nonos.mesh.apps.releases.label.LabelHistory;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.label.PatchStore;
import org.nonos.mesh.apps.releases.label.ReleaseChoice;
import org.nonos.mesh.apps.releases.label.ReleaseCopies;
import org.nonos.mesh.apps.releases.label.ReleaseCost;
import org.nonos.mesh.apps.releases.label.ReleaseGuards;
import org.nonos.mesh.apps.releases.label.ReleasePatches;
import org.nonos.mesh.apps.releases.label.ReleasePruner;
import org.nonos.mesh.apps.releases.label.ReleaseStore;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerStore;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;

/** Makes every change of a label. A change is checked, given its patches, signed, recorded and delivered, and then older releases are pruned. */
public final class ReleaseService {
    /**
     * @param held is true if this node has a copy of the revision's capsule
     * @param isPrivate is empty if this node does not know the capsule
     */
    public record Entry(Revision revision, boolean current, boolean held, Optional<Boolean> isPrivate) {}

    /** Lists a label's revisions, beginning with the oldest. */
    public record Listing(int retain, List<Entry> entries) {}

    /**
     * @param capsuleName is the name of the label's latest capsule
     * @param failed is the label's capsule if a server has refused it
     */
    public record Beginning(
            long ticket, Optional<String> capsuleName, boolean needsApprovals, Optional<Bytes32> failed) {}

    /**
     * @param changed is false if the label named the capsule already
     * @param failedUnder is the label whose servers have refused this release before
     */
    public record Moved(
            OwnerService.LabelChange zone,
            Entry entry,
            boolean changed,
            int retain,
            int pruned,
            Optional<LabelName> failedUnder) {

        private Moved failed(LabelName label) {
            return new Moved(zone, entry, changed, retain, pruned, Optional.of(label));
        }
    }

    /** @param condition throws if the label's history forbids the move. It is applied again just before the label moves */
    private record Move(
            Bytes32 capsule, Revision.Cause cause, String source, long ticket, Consumer<LabelHistory> condition) {}

    /** Holds a move that has passed the guards, and the history at that time. */
    private record Planned(Move move, LabelHistory history) {}

    private record Written(Bytes32 zone, boolean created, LabelHistory history, boolean changed) {}

    private record Patched(Written written, String problem) {}

    /** A move gets new patches this often if changes that began earlier keep replacing its base. */
    private static final int MAX_PATCH_ROUNDS = 3;

    private final ZoneContext context;
    private final NodeRoles roles;
    private final OwnerService owner;
    private final ReleaseStore store;
    private final HistoryTable table;
    private final OwnLabels labels;
    private final ReleasePruner pruner;
    private final ReleasePatches patches;
    private final LabelApprovals approvals;
    private final LateCompression compression;
    private final ZoneAccess access;
    private final FailedReleases failures;
    private volatile BiConsumer<LabelName, Revision> onUnpatched = (_, _) -> {};

    public ReleaseService(
            ZoneContext context, NodeRoles roles, OwnerService owner, RowTable.Source tables, ReleaseStore store) {
        this.context = context;
        this.roles = roles;
        this.owner = owner;
        this.store = store;
        this.table = new HistoryTable(context, tables);
        this.labels = new OwnLabels(context.self(), roles, table, store);
        this.access = new ZoneAccess(roles, table, store);
        roles.resolver().tellHeadsTo(access::read);
        owner.afterWithdrawal(this::endWithdrawn);
        this.pruner = new ReleasePruner(context, table, store);
        this.patches = new ReleasePatches(store);
        this.failures = new FailedReleases(table, store);
        this.approvals = new LabelApprovals(context, labels, table, store);
        this.compression = new LateCompression(context, table, labels, patches);
    }

    /** Sets what is told of each move that has no patch from the label's previous capsule. The listener must not block. */
    public void announceUnpatchedWith(BiConsumer<LabelName, Revision> listener) {
        onUnpatched = listener;
    }

    public LabelApprovals approvals() {
        return approvals;
    }

    /** Returns the labels that have a history, including removed ones, unless their zone is withdrawn. */
    public List<LabelName> names() {
        return table.names().stream()
                .filter(name -> table.of(name)
                        .latest()
                        .filter(it -> !isCompanion(name, it))
                        .isPresent())
                .filter(name -> roles.owned()
                        .withLabelledName(name.zone())
                        .filter(zone -> !zone.head().isWithdrawn())
                        .isPresent())
                .toList();
    }

    private static boolean isCompanion(LabelName name, Revision revision) {
        return name.label().text().endsWith(Companion.LABEL_ENDING)
                && List.of("", Companion.NAME).contains(revision.contents().name());
    }

    /** Returns a label's newest recorded revision, without waiting for a move that is under way. */
    public Optional<Entry> latest(LabelName name) {
        LabelHistory history = table.of(name);
        return history.latest().map(it -> entry(history, it, labels.findIfPossible(it.capsule())));
    }

    /** Returns the revision that a label names now. It asks no other layer. */
    public Optional<Revision> current(LabelName name) {
        return table.of(name).current();
    }

    public Listing history(LabelName name) {
        LabelHistory history = labels.locked(labels.name(name), ReleaseService::requireReleases);
        return new Listing(
                history.copies().retain(),
                history.revisions().stream()
                        .map(it -> entry(history, it, store.find(it.capsule())))
                        .toList());
    }

    private static LabelHistory requireReleases(OwnLabels.Locked label) {
        if (label.zone().isEmpty()) {
            throw OwnerStore.notOwned();
        }
        if (label.history().revisions().isEmpty()) {
            throw noRelease(label.history().name());
        }
        return label.history();
    }

    private static ZoneFailure noRelease(LabelName name) {
        return new ZoneFailure(
                ZoneFailure.Reason.UNKNOWN_NAME,
                name.text() + " names no capsule; mesh zone show " + name.zone().text() + " lists the zone's labels.");
    }

    private static Entry entry(LabelHistory history, Revision revision, Optional<ReleaseStore.Capsule> capsule) {
        return new Entry(
                capsule.map(it -> revision.with(
                                Revision.Contents.of(it, revision.contents().files())))
                        .orElse(revision),
                history.current().equals(Optional.of(revision)),
                capsule.filter(ReleaseStore.Capsule::held).isPresent(),
                capsule.map(ReleaseStore.Capsule::isPrivate));
    }

    /** Returns whether the capsule was uploaded for this label, or is in its history. */
    public boolean isUploadOrRelease(LabelName name, Bytes32 capsule) {
        LabelHistory history = labels.locked(labels.name(name), OwnLabels.Locked::history);
        return history.copies().upload(capsule).isPresent()
                || history.revisionOf(capsule).isPresent()
                || approvals.isStaged(history.name(), capsule);
    }

    /** Lets the label's followers fetch a capsule before the label names it, and returns whether it is private. A new zone is created for that. */
    public boolean openCandidate(LabelName name, Bytes32 capsule) {
        boolean isPrivate = labels.isPrivate(capsule);
        Bytes32 zone = labels.locked(
                labels.name(name),
                label -> label.zone().map(OwnedZone::hash).orElseGet(() -> labels.write(label, Map.of())));
        roles.owned()
                .find(zone)
                .filter(it -> isPrivate && !it.head().isWithdrawn())
                .ifPresent(it -> store.grant(capsule, it.address().accessKey()));
        return isPrivate;
    }

    /** Ends the serving of the releases of withdrawn zones. */
    private void endWithdrawn() {
        try {
            access.endWithdrawn();
        } catch (ZoneFailure e) {
            throw new ZoneFailure(
                    e.reason(),
                    "The zone is withdrawn, but its releases are still served; the node keeps trying to end that. "
                            + e.sentence());
        }
    }

    /** Copies of a public capsule cannot be recalled, so this refuses a label that cannot be moved before anything is uploaded. */
    public Beginning begin(LabelName typed) {
        LabelName name = labels.name(typed);

        return labels.locked(name, label -> {
            label.zone().ifPresent(roles.owner()::requireWritable);
            table.makeRoomFor(name);
            return new Beginning(
                    label.ticket(),
                    label.history()
                            .latest()
                            .map(it -> store.find(it.capsule())
                                    .map(ReleaseStore.Capsule::name)
                                    .orElse(it.contents().name()))
                            .filter(it -> !it.isEmpty()),
                    approvals.companionId(label).isPresent(),
                    failedRelease(label.history()));
        });
    }

    private static Optional<Bytes32> failedRelease(LabelHistory history) {
        return history.current()
                .filter(it -> it.outcome() == Revision.Outcome.FAILED)
                .map(Revision::capsule);
    }

    /** Applies the guards to a release that is not uploaded yet. */
    public void check(LabelName name, Optional<Long> ticket, int files, MoveOptions options) {
        ReleaseGuards guards =
                new ReleaseGuards(store, labels.locked(labels.name(name), OwnLabels.Locked::history), options);
        ticket.ifPresent(guards::requireNewest);
        guards.requireFiles(files);
    }

    /** Returns the reason if an upload does not fit. One of unknown length is taken to be as long as the latest release. */
    public Optional<String> makeRoom(
            LabelName name,
            Optional<Long> ticket,
            Optional<Long> bytes,
            Optional<Integer> retain,
            ReleasePruner.Room room) {
        return labels.locked(
                labels.name(name),
                label -> bytes.or(() ->
                                label.history().latest().map(it -> it.contents().bytes()))
                        .flatMap(length ->
                                pruner.makeRoom(label.history(), retain, ticket.orElse(label.ticket()), length, room)));
    }

    /**
     * Records an upload, and returns the capsule to release. That is the current one if the upload is identical to it, unless the current one
     * has failed. Servers try a refused release again only under a new id.
     */
    public Bytes32 uploaded(LabelName name, Bytes32 id, long ticket) {
        return labels.locked(labels.name(name), label -> {
            LabelHistory history = label.history();
            Bytes32 chosen = history.current()
                    .filter(_ -> failedRelease(history).isEmpty())
                    .flatMap(it -> store.find(it.capsule()))
                    .filter(it -> it.held()
                            && store.find(id).filter(it::isSameRelease).isPresent())
                    .map(ReleaseStore.Capsule::id)
                    .orElse(id);
            // A ticket from the future would supersede every later publish.
            ReleaseCopies.Upload upload =
                    new ReleaseCopies.Upload(chosen, Math.min(ticket, label.ticket()), context.nowMillis());
            table.put(history.with(history.copies().uploading(upload)));
            if (!chosen.equals(id)) {
                pruner.discard(id);
            }
            return chosen;
        });
    }

    /** Points the label at a capsule that was uploaded for it. Repeating this changes nothing. */
    public Moved release(LabelName name, Bytes32 capsule, MoveOptions options) {
        return move(labels.name(name), options, label -> publishing(label.history(), capsule, options));
    }

    /** Works for about a second on the patches that {@link #release} needs, unless it would refuse the capsule. */
    public PatchStore.Progress preparePatches(
            LabelName name, Bytes32 capsule, MoveOptions options, PatchStore.Need need) {
        LabelHistory history = table.of(labels.name(name));
        guard(history, publishing(history, capsule, options), options);
        return options.patches() ? patches.advance(history.patchTo(capsule), need) : PatchStore.Progress.ended("");
    }

    public PatchStore.Progress patchProgress() {
        return store.current();
    }

    private Move publishing(LabelHistory history, Bytes32 capsule, MoveOptions options) {
        long ticket = history.copies()
                .upload(capsule)
                .map(ReleaseCopies.Upload::ticket)
                .or(() -> Optional.of(history.ticket()).filter(_ -> history.names(capsule)))
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.NO_SUCH_CAPSULE,
                        "That capsule was not uploaded for " + history.name().text()
                                + ", or its upload has expired or made room for a later one. Publish it again."));
        if (!history.names(capsule)) {
            new ReleaseGuards(store, history, options).requireNewest(ticket);
        }
        return new Move(capsule, Revision.Cause.PUBLISH, "", ticket, it -> failures.checkPublish(it, capsule, options));
    }

    /** Goes to the named release, or else to the previous one. Repeating this changes nothing. */
    public Moved undo(LabelName name, Optional<Long> revision, Optional<String> id, MoveOptions options) {
        return move(labels.name(name), options, label -> {
            LabelHistory history = requireReleases(label);
            boolean named = revision.isPresent() || id.isPresent();
            if (options.token().isPresent() && named) {
                throw ZoneFailure.conflict(
                        ErrorCodes.UNDO_NOT_ALLOWED,
                        "A publish token can go back only to the previous release or to the last good one. Leave the target out.");
            }
            Optional<Bytes32> unrecorded =
                    id.filter(_ -> revision.isEmpty()).flatMap(it -> ReleaseChoice.inGap(history, it, store));
            if (unrecorded.isPresent()) {
                return new Move(
                        unrecorded.get(),
                        Revision.Cause.SET,
                        "",
                        label.ticket(),
                        it -> requireReplaceable(it, unrecorded.get(), options));
            }
            return goingBack(label, ReleaseChoice.forUndo(history, revision, id), named, options);
        });
    }

    /** Goes to the newest release that has completed. Repeating this changes nothing. */
    public Moved undoToLastGood(LabelName name, MoveOptions options) {
        return move(
                labels.name(name),
                options,
                label -> goingBack(label, ReleaseChoice.lastGood(requireReleases(label)), false, options));
    }

    private Move goingBack(OwnLabels.Locked label, Revision target, boolean named, MoveOptions options) {
        Bytes32 capsule = target.capsule();
        // A repeated undo takes no new ticket, which would supersede the publish of a repair.
        boolean repeated = label.history().endsWithUndo() && label.history().names(capsule);
        long ticket = repeated ? label.history().ticket() : label.ticket();
        return new Move(capsule, Revision.Cause.UNDO, String.valueOf(target.number()), ticket, history -> {
            requireReplaceable(history, capsule, options);
            if (!named) {
                failures.checkUndo(history, capsule, options);
            }
        });
    }

    private void requireReplaceable(LabelHistory history, Bytes32 target, MoveOptions options) {
        if (!history.names(target)) {
            requireOwnRelease(history, options);
            new ReleaseGuards(store, history, options).requireExpected(history.name());
        }
    }

    private static void requireOwnRelease(LabelHistory history, MoveOptions options) {
        Optional<String> publisher = history.current()
                .filter(it -> it.cause() == Revision.Cause.PUBLISH)
                .map(Revision::token);
        if (options.token().isPresent() && !options.token().equals(publisher)) {
            throw ZoneFailure.conflict(
                    ErrorCodes.UNDO_NOT_ALLOWED,
                    history.name().text()
                            + " was not moved, because a publish token can undo only a release that it has published, and only while the label names that release.");
        }
    }

    public Moved promote(LabelName from, LabelName to, MoveOptions options) {
        return promote(from, to, Verdict.OF_REPORTING_SERVERS, Optional.empty(), options);
    }

    /** Says which result a release needs under the label from which it is promoted. A failure always stops it. */
    public enum Verdict {
        NONE,
        /** If any servers report on that label, they must have tried the release. */
        OF_REPORTING_SERVERS,
        COMPLETE
    }

    /** @param replaced is the id of the release that the second label must name, or an empty text if it must name none */
    public Moved promote(LabelName from, LabelName to, Verdict needed, Optional<String> replaced, MoveOptions options) {
        LabelHistory origin = labels.locked(labels.name(from), ReleaseService::requireReleases);
        Revision source = origin.current().orElseThrow(() -> noRelease(from));
        new ReleaseGuards(store, origin, options).requireExpected(to);
        if (needed == Verdict.OF_REPORTING_SERVERS && source.outcome() == Revision.Outcome.PENDING) {
            throw ZoneFailure.conflict(
                    ErrorCodes.ROLLOUT_INCOMPLETE,
                    to.text() + " was not moved, because the servers of " + from.text()
                            + " have not all tried the release yet. Wait for them; --now (ifComplete=false over REST) promotes it anyway.");
        }
        if (needed == Verdict.COMPLETE && source.outcome() != Revision.Outcome.COMPLETE) {
            throw ZoneFailure.conflict(
                    ErrorCodes.ROLLOUT_INCOMPLETE,
                    to.text() + " was not moved, because the rollout of " + from.text()
                            + (source.outcome().hasFailed() ? " has failed" : " has not completed")
                            + "; mesh rollout status " + from.text() + " shows its servers.");
        }
        Moved moved = move(
                labels.name(to),
                options,
                it -> new Move(source.capsule(), Revision.Cause.PROMOTE, from.text(), it.ticket(), history -> {
                    replaced.filter(id -> !history.names(source.capsule())
                                    && (!id.isEmpty() || history.current().isPresent()))
                            .ifPresent(id -> new ReleaseGuards(
                                            store, history, options.expecting(id.isEmpty() ? Bytes32.ZERO.hex() : id))
                                    .requireExpected(to));
                    failures.checkPromotion(table.of(origin.name()), history, source.capsule(), options);
                }));
        return origin.outcomeOf(source.capsule()).hasFailed() ? moved.failed(from) : moved;
    }

    /** An unused name makes a new zone that has only this label. */
    public OwnerService.LabelChange setLabel(String zone, Label label, String target, MoveOptions options) {
        LabelName name = labels.name(zone, label);
        LabelTarget value = ShortId.of(target)
                .filter(it -> !isNameOfZone(it.digits()))
                .<LabelTarget>map(it -> new LabelTarget.Capsule(ReleaseChoice.expand(it, table.of(name), store)))
                .orElseGet(() -> roles.typed().target(target));
        return value instanceof LabelTarget.Capsule(Bytes32 id, var _)
                ? move(name, options, it -> new Move(id, Revision.Cause.SET, "", it.ticket(), _ -> {}))
                        .zone()
                : end(name, Optional.of(value));
    }

    private boolean isNameOfZone(String text) {
        return Petname.parse(text)
                .asOptional()
                .filter(it -> roles.names().find(it).isPresent()
                        || roles.owned().named(it).isPresent())
                .isPresent();
    }

    public void removeLabel(String zone, Label label) {
        end(new LabelName(label, OwnerStore.labelledName(roles.typed().requireOwned(zone))), Optional.empty());
    }

    private OwnerService.LabelChange end(LabelName name, Optional<LabelTarget> value) {
        return deliver(
                labels.locked(name, label -> {
                    Bytes32 zone = labels.write(label, value);
                    return new Written(zone, label.zone().isEmpty(), table.end(label.history(), label.ticket()), true);
                }),
                "");
    }

    private Moved move(LabelName name, MoveOptions options, Function<OwnLabels.Locked, Move> choice) {
        Planned planned = labels.locked(name, label -> {
            Move move = choice.apply(label);
            label.zone().ifPresent(roles.owner()::requireWritable);
            guard(label.history(), move, options);
            approvals.check(label, move.capsule(), options);
            return new Planned(move, label.history());
        });
        Patched patched = pruner.sparing(planned.move().capsule(), () -> patchAndWrite(planned, options, 1));
        Written written = patched.written();
        LabelHistory history = written.history();
        Revision revision = history.current().orElseThrow();
        if (written.changed()
                && history.previous().isPresent()
                && !revision.cost().hasUpdate()
                && !labels.isPrivate(revision.capsule())) {
            onUnpatched.accept(name, revision);
        }
        OwnerService.LabelChange change = deliver(written, patched.problem());
        prunePatches();
        compression.beginIfDue(name);
        return new Moved(
                change,
                entry(history, revision, labels.findIfPossible(revision.capsule())),
                written.changed(),
                history.copies().retain(),
                prune(name),
                Optional.of(name).filter(_ -> history.outcomeOf(revision.capsule()) == Revision.Outcome.FAILED));
    }

    /** No lock is held while the patches are made, so the order is checked again before the label moves. */
    private Patched patchAndWrite(Planned planned, MoveOptions options, int round) {
        Move move = planned.move();
        LabelHistory seen = table.of(planned.history().name());
        String problem = options.patches()
                ? patches.make(seen, move.capsule(), move.cause(), () -> requireWanted(planned, options))
                : "";
        boolean lastRound = round == MAX_PATCH_ROUNDS || !options.patches() || move.cause() == Revision.Cause.UNDO;
        Optional<Written> written = labels.locked(seen.name(), label -> {
            requireWanted(planned, options);
            boolean sameBase = label.history().patchTo(move.capsule()).equals(seen.patchTo(move.capsule()));
            return sameBase || lastRound ? Optional.of(write(label, move, options)) : Optional.empty();
        });
        return written.map(it -> new Patched(it, problem)).orElseGet(() -> patchAndWrite(planned, options, round + 1));
    }

    private void requireWanted(Planned planned, MoveOptions options) {
        if (options.cancelled().getAsBoolean()) {
            throw ZoneFailure.conflict(ErrorCodes.CANCELLED, "The request was cancelled, so the label was not moved.");
        }
        LabelHistory now = table.of(planned.history().name());
        if (now.ticket() > planned.history().ticket()
                && !now.names(planned.move().capsule())) {
            new ReleaseGuards(store, now, options)
                    .requireNewest(planned.move().ticket(), planned.move().cause());
        }
    }

    private Revision.Contents guard(LabelHistory before, Move move, MoveOptions options) {
        move.condition().accept(before);
        ReleaseGuards guards = new ReleaseGuards(store, before, options);
        Revision.Contents contents = guards.requireAvailable(move.capsule());
        if (move.cause() == Revision.Cause.PUBLISH
                || before.revisionOf(move.capsule()).isEmpty()) {
            guards.requireWhole(contents);
        }
        return contents;
    }

    /** The zone is written even if the label stays, because that renews it and detects another writer. */
    private Written write(OwnLabels.Locked label, Move move, MoveOptions options) {
        LabelHistory before = label.history();
        Revision.Contents contents = guard(before, move, options);
        ReleaseCost cost = patches.cost(before.patchTo(move.capsule()));
        table.makeRoomFor(before.name());
        LabelApprovals.Written written = approvals.write(label, move.capsule(), options);
        Revision revision = new Revision(
                before.nextNumber(),
                context.nowMillis(),
                contents,
                move.cause(),
                move.source(),
                cost,
                options.token().orElse(""),
                Revision.Outcome.UNKNOWN);
        LabelHistory after = before.with(copiesFor(before, move, options))
                .under(written.policy().orElse(before.policy()))
                .moved(revision, move.ticket());
        try {
            return new Written(written.zone(), label.zone().isEmpty(), table.put(after), !before.names(move.capsule()));
        } catch (ZoneFailure e) {
            throw new ZoneFailure(
                    e.reason(), "The label has moved, but its history could not be stored. " + e.sentence());
        }
    }

    /** The same content under a new id is no new release, so a retry or a thief cannot displace the earlier ones with it. */
    private ReleaseCopies copiesFor(LabelHistory before, Move move, MoveOptions options) {
        ReleaseCopies copies = before.copies()
                .retaining(
                        options.token().isPresent()
                                ? before.copies().retainForToken(options.retain())
                                : options.retain());
        return before.current()
                .map(Revision::capsule)
                .filter(it -> move.cause() == Revision.Cause.PUBLISH && !it.equals(move.capsule()))
                .filter(it -> store.describe(it)
                        .filter(content -> store.describe(move.capsule()).equals(Optional.of(content)))
                        .isPresent())
                .map(copies::demoting)
                .orElse(copies);
    }

    private OwnerService.LabelChange deliver(Written written, String patchProblem) {
        return new OwnerService.LabelChange(owner.placed(written.zone()), written.created(), patchProblem);
    }

    /** Records how the servers have fared with this capsule. The label keeps a complete release until the next one has got that far. */
    void record(LabelName name, Bytes32 capsule, Revision.Outcome outcome) {
        amend(name, history -> history.names(capsule) ? history.concluded(outcome) : history);
    }

    /** Records the refusals that servers remember, whichever capsule the label names by now. */
    void recordRefusals(LabelName name, Predicate<Bytes32> isRefused) {
        amend(name, history -> history.refused(isRefused));
    }

    /** Returns a label's history as it is stored, without waiting for a move that is under way. */
    LabelHistory recorded(LabelName name) {
        return table.of(labels.name(name));
    }

    private void amend(LabelName name, UnaryOperator<LabelHistory> change) {
        try {
            labels.locked(labels.name(name), label -> table.put(change.apply(label.history())));
        } catch (ZoneFailure _) {
            // The zone is somebody else's, or the disk is full. The status that led here is true in both cases.
        }
    }

    /** Records moves that were made elsewhere, and prunes what had to stay until now. This is called about once a minute. */
    public void review() {
        reviewAccess();
        labels.all().forEach(this::prune);
        prunePatches();
        labels.all().forEach(compression::beginIfDue);
    }

    private void reviewAccess() {
        try {
            access.endWithdrawn();
            for (LabelName name : labels.all()) {
                labels.locked(name, label -> {
                    labels.regrant(label);
                    return label;
                });
            }
        } catch (ZoneFailure _) {
            // The next review tries again.
        }
    }

    private void prunePatches() {
        try {
            pruner.prunePatches();
        } catch (ZoneFailure _) {
            // The next review prunes again.
        }
    }

    private int prune(LabelName name) {
        try {
            return labels.locked(name, _ -> pruner.prune(name));
        } catch (ZoneFailure e) {
            // The move stands, and the next review prunes again.
            return 0;
        }
    }
}
