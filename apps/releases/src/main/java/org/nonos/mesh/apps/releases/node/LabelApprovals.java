package org.nonos.mesh.apps.releases.node;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.ApprovalRefusal;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.approval.ReleaseStatement;
import org.nonos.mesh.apps.releases.label.HistoryTable;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.label.ReleaseCopies;
import org.nonos.mesh.apps.releases.label.ReleaseStore;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;

/**
 * Checks a publisher's approvals as her followers will, and keeps their companion capsules. A label needs
 * approvals while its zone has the companion's label, and that label's history prunes the old companions.
 */
public final class LabelApprovals {

    /** Followers need only the current companion, but some may still see the heads before it. */
    private static final int RETAINED = 4;

    /** Holds approvals and the capsule that carries them. */
    public record Carried(Approvals approvals, Bytes32 companion) {}

    /** Holds what a request must name. */
    public record Basis(Bytes32 zone, boolean zoneCreated, long requestedAtMillis, Optional<Carried> current) {}

    private final ZoneContext context;
    private final OwnLabels labels;
    private final HistoryTable table;
    private final ReleaseStore store;

    LabelApprovals(ZoneContext context, OwnLabels labels, HistoryTable table, ReleaseStore store) {
        this.context = context;
        this.labels = labels;
        this.table = table;
        this.store = store;
    }

    /** Approvals name their zone, so the first request creates it. */
    public Basis beginRequest(LabelName typed) {
        LabelName _ = companionOf(typed);
        return labels.locked(
                labels.name(typed),
                label -> new Basis(
                        label.zone().map(OwnedZone::hash).orElseGet(() -> labels.write(label, Map.of())),
                        label.zone().isEmpty(),
                        context.nowMillis(),
                        current(label)));
    }

    /** Verifies approvals and publishes their companion, but moves no label. */
    public Carried stage(LabelName typed, MoveOptions options, boolean isPrivate) {
        return labels.locked(
                labels.name(typed), label -> publish(label, verify(label, options, Optional.empty()), isPrivate));
    }

    /** Returns the approvals that the label carries, unless this node has lost their capsule. */
    public Optional<Carried> current(LabelName typed) {
        return labels.locked(labels.name(typed), this::current);
    }

    private Optional<Carried> current(OwnLabels.Locked label) {
        return companionId(label)
                .flatMap(store::find)
                .filter(it -> it.held() && it.bytes() <= Companion.MAX_BYTES)
                .flatMap(capsule -> Companion.open(
                                store.read(capsule), label.zone().orElseThrow().address())
                        .asOptional()
                        .map(it -> new Carried(it, capsule.id())));
    }

    /** A label with the companions' ending is an ordinary one if it names a capsule that is known to be something else. */
    Optional<Bytes32> companionId(OwnLabels.Locked label) {
        return underCompanionsLabel(label).filter(this::mayBeCompanion);
    }

    private static Optional<Bytes32> underCompanionsLabel(OwnLabels.Locked label) {
        return label.zone()
                .flatMap(it -> Companion.in(
                        it.written().content(), label.history().name().label()));
    }

    private boolean mayBeCompanion(Bytes32 capsule) {
        return store.describe(capsule).map(Companion::isPlausible).orElse(true);
    }

    /** Returns the verified approvals of a move, or nothing if it neither has nor needs any. */
    Optional<Approvals> check(OwnLabels.Locked label, Bytes32 capsule, MoveOptions options) {
        if (!options.approvals().isEmpty()) {
            ReleaseContent content = store.describe(capsule)
                    .orElseThrow(
                            () -> new ZoneFailure(
                                    ZoneFailure.Reason.NO_SUCH_CAPSULE,
                                    "This node does not know the capsule, so it cannot compare it with the approvals. Fetch or publish it first."));
            return Optional.of(verify(label, options, Optional.of(content)));
        }
        if (companionId(label).isPresent() && !label.history().names(capsule) && !isStillApproved(label, capsule)) {
            throw missing(label.history().name(), capsule);
        }
        return Optional.empty();
    }

    /** A removed label can return to its release, and a lost release can be published again. */
    private boolean isStillApproved(OwnLabels.Locked label, Bytes32 capsule) {
        return current(label)
                .map(it -> it.approvals().statement())
                .filter(it -> context.nowMillis() < it.expiresAtMillis()
                        && store.describe(capsule).equals(Optional.of(it.content())))
                .isPresent();
    }

    private static ZoneFailure missing(LabelName name, Bytes32 capsule) {
        return new ZoneFailure(
                ZoneFailure.Reason.UNAPPROVED,
                name.text()
                        + " was not moved, because each move needs new approvals, even one that goes back. Run mesh approval request --capsule "
                        + capsule.hex() + " --as " + name.text()
                        + " --policy POLICY -o request, and have the maintainers run mesh approval sign."
                        + " Then publish, undo or promote with each of their files in --approval (approvals over REST)."
                        + " If no server requires approvals, end them with mesh zone unset "
                        + name.zone().text() + " " + companionOf(name).label().text() + ".");
    }

    private Approvals verify(OwnLabels.Locked label, MoveOptions options, Optional<ReleaseContent> content) {
        LabelName name = label.history().name();
        try {
            Approvals approvals = Approvals.merge(options.approvals().stream()
                    .map(it ->
                            ApprovalRefusal.valueOf(Armor.APPROVAL.unwrap(it).then(Approvals::decode), "an approval"))
                    .toList());
            ReleaseStatement statement = approvals.statement();
            statement.requirePlace(
                    label.zone()
                            .map(OwnedZone::hash)
                            .orElseThrow(() -> new ApprovalRefusal(
                                    "this node has no such zone; use the node that has made the request")),
                    name.label());
            content.ifPresent(statement::requireContent);
            statement.requireTimely(context.nowMillis());
            current(label)
                    .map(Carried::approvals)
                    .ifPresent(
                            it -> approvals.requireNotBefore(it.chain().newest().id(), it.statement()));
            if (options.token().isPresent()) {
                requireOwnersPolicy(label, approvals);
            }
            return approvals;
        } catch (ApprovalRefusal e) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNAPPROVED, name.text() + " was not moved, because " + e.clause() + ".");
        }
    }

    /** A token may continue the label's policy, but only the operator chooses the first one. */
    private void requireOwnersPolicy(OwnLabels.Locked label, Approvals approvals) {
        Bytes32 policy = current(label)
                .map(it -> it.approvals().chain().newest().id())
                .orElse(label.history().policy());
        if (companionId(label).isEmpty() || !approvals.chain().ids().contains(policy)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNAPPROVED,
                    label.history().name().text()
                            + " was not moved, because a publish token cannot give a label its first policy or an unrelated one."
                            + " Publish with these approvals once on the node's own machine, and the token can then use this policy and its successors.");
        }
    }

    /** @param policy is the policy of the new approvals, if there are any */
    record Written(Bytes32 zone, Optional<Bytes32> policy) {}

    /** Points the label at the capsule and, in the same head, the companion's label at the approvals. */
    Written write(OwnLabels.Locked label, Bytes32 capsule, MoveOptions options) {
        LabelName name = label.history().name();
        Map<Label, Optional<LabelTarget>> changes = new HashMap<>();
        changes.put(name.label(), Optional.of(labels.naming(capsule)));
        Optional<Approvals> approvals = check(label, capsule, options);
        approvals.ifPresent(it -> changes.put(
                companionOf(name).label(),
                Optional.of(labels.naming(
                        publish(label, it, labels.isPrivate(capsule)).companion()))));
        return new Written(
                labels.write(label, changes),
                approvals.map(it -> it.chain().newest().id()));
    }

    /** A companion is as private as its release. */
    private Carried publish(OwnLabels.Locked label, Approvals approvals, boolean isPrivate) {
        if (underCompanionsLabel(label).filter(it -> !mayBeCompanion(it)).isPresent()) {
            LabelName taken = companionOf(label.history().name());
            throw ZoneFailure.conflict(
                    ErrorCodes.NAME_TAKEN,
                    "The approvals need the label " + taken.text()
                            + ", which names another capsule. Remove that label with mesh zone unset "
                            + taken.zone().text() + " " + taken.label().text() + ", and try again.");
        }
        byte[] sealed = Companion.seal(approvals, label.zone().orElseThrow().address());
        Optional<ReleaseContent> content = Optional.of(ReleaseContent.of(sealed, Companion.NAME, Companion.VERSION));
        return labels.locked(companionOf(label.history().name()), companion -> {
            ReleaseCopies copies = companion.history().copies();
            Bytes32 id = Stream.concat(
                            companionId(label).stream(),
                            copies.uploads().stream().map(ReleaseCopies.Upload::capsule))
                    .filter(it -> store.describe(it).equals(content)
                            && store.find(it)
                                    .filter(copy -> copy.held() && !copy.withdrawn() && copy.isPrivate() == isPrivate)
                                    .isPresent())
                    .findFirst()
                    .orElseGet(() -> store.publishCompanion(sealed, isPrivate));
            table.put(companion
                    .history()
                    .with(copies.retaining(Optional.of(RETAINED))
                            .uploading(new ReleaseCopies.Upload(id, companion.ticket(), context.nowMillis()))));
            return new Carried(approvals, id);
        });
    }

    /** Returns whether {@link #stage} has published this capsule for the label. */
    boolean isStaged(LabelName name, Bytes32 capsule) {
        return Companion.labelOf(name.label())
                .flatMap(it -> table.of(new LabelName(it, name.zone())).copies().upload(capsule))
                .isPresent();
    }

    private static LabelName companionOf(LabelName name) {
        return new LabelName(
                Companion.labelOf(name.label())
                        .orElseThrow(() -> new ZoneFailure(
                                ZoneFailure.Reason.BAD_INPUT,
                                "A label with approvals may have at most 52 characters; choose a shorter one.")),
                name.zone());
    }
}
