package org.nonos.mesh.apps.releases.label;

import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.ArchiveNames;
import org.nonos.mesh.rollout.follow.LabelName;

/** Refuses a publisher's likely mistakes before her label moves. Each refusal names its override. */
public record ReleaseGuards(ReleaseStore store, LabelHistory history, MoveOptions options) {

    /** The files of a tar archive are not counted, so it is refused if its size has fallen by this factor. */
    private static final int TAR_SHRINK_FACTOR = 10;

    public void requireNewest(long ticket) {
        requireNewest(ticket, Revision.Cause.PUBLISH);
    }

    public void requireNewest(long ticket, Revision.Cause cause) {
        if (ticket < history.ticket() && !options.allowOlder()) {
            String now = history.current()
                    .map(it -> "is at revision " + it.number() + " (capsule " + ShortId.print(it.capsule()) + ")")
                    .orElse("was removed");
            String remedy = cause == Revision.Cause.PUBLISH
                    ? "publish again; --allow-older (allowOlder over REST) turns this check off."
                    : "repeat the command.";
            throw new ZoneFailure(
                    ZoneFailure.Reason.SUPERSEDED,
                    "The label " + history.name().text() + " " + now + " because of a change that began after this "
                            + (cause == Revision.Cause.PUBLISH ? "publish" : "one")
                            + ", so it was not moved. To replace that change, " + remedy);
        }
    }

    /** Refuses to go on if the label does not name the release that the caller has seen there. */
    public void requireExpected(LabelName moved) {
        Optional<Bytes32> current = history.current().map(Revision::capsule);
        if (options.expected()
                .filter(id -> current.filter(it -> ReleaseChoice.isIdOf(id, it)).isEmpty())
                .isPresent()) {
            String name = history.name().text();
            throw new ZoneFailure(
                    ZoneFailure.Reason.SUPERSEDED,
                    moved.text() + " was not moved, because " + name
                            + current.map(it ->
                                            " names capsule " + ShortId.print(it) + " now, and not the expected one")
                                    .orElse(" was removed")
                            + "; mesh rollout history " + name + " shows its changes.");
        }
    }

    /** Returns what the history is to record of a capsule, unless followers could not fetch it. */
    public Revision.Contents requireAvailable(Bytes32 id) {
        Optional<ReleaseStore.Capsule> found = find(id);
        if (found.filter(ReleaseStore.Capsule::withdrawn).isPresent()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_SUCH_CAPSULE,
                    "Capsule " + ShortId.print(id)
                            + " was withdrawn, so the label was not moved. Publish its files again.");
        }
        if (!options.allowMissing() && found.filter(it -> !it.lost()).isEmpty()) {
            String problem = found.isEmpty()
                    ? "This node knows no capsule " + id.hex()
                            + ", so the label was not moved. Check the id, or fetch the capsule first."
                    : "This node no longer has capsule " + ShortId.print(id)
                            + " and knows nobody who offers it, so the label was not moved. Publish its files again, with new approvals if the label needs any.";
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_SUCH_CAPSULE,
                    problem + " --allow-missing (allowMissing over REST) moves the label anyway.");
        }
        return history.revisionOf(id)
                .map(Revision::contents)
                .filter(it -> found.isEmpty() || it.files() != ReleaseStore.UNCOUNTED)
                .or(() -> found.map(it -> Revision.Contents.of(it, store.countFiles(it))))
                .orElseGet(() -> Revision.Contents.unknown(id));
    }

    /** The override also lets a label move while the capsule store is down. */
    private Optional<ReleaseStore.Capsule> find(Bytes32 id) {
        try {
            return store.find(id);
        } catch (ZoneFailure e) {
            if (!options.allowMissing()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public void requireWhole(Revision.Contents next) {
        requireFiles(next.files());
        history.current()
                .map(Revision::contents)
                .filter(before -> isTar(before) && isTar(next) && next.bytes() < before.bytes() / TAR_SHRINK_FACTOR)
                .ifPresent(before -> refuseShrunk("only " + Plurals.count(next.bytes(), "byte")
                        + " where the current one has " + before.bytes()));
    }

    public void requireFiles(int files) {
        if (files == ReleaseStore.UNCOUNTED || options.allowShrink()) {
            return;
        }
        int before = history.current().map(this::filesOf).orElse(ReleaseStore.UNCOUNTED);
        if (files == 0 && before != 0) {
            refuseShrunk("no files, or its archive is damaged");
        }
        if (2L * files < before) {
            refuseShrunk("only " + Plurals.count(files, "file") + " where the current one has " + before);
        }
    }

    /** The capsule may have arrived after its revision was recorded. */
    private int filesOf(Revision revision) {
        int recorded = revision.contents().files();
        return recorded == ReleaseStore.UNCOUNTED
                ? find(revision.capsule()).map(store::countFiles).orElse(recorded)
                : recorded;
    }

    private static boolean isTar(Revision.Contents contents) {
        return ArchiveNames.isOpaque(contents.name());
    }

    private void refuseShrunk(String amount) {
        if (!options.allowShrink()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.SHRUNK,
                    "This release has " + amount + ", so " + history.name().text()
                            + " was not moved. Followers would delete the files that it lacks. Check the build; --allow-shrink (allowShrink over REST) releases it anyway.");
        }
    }
}
