package org.nonos.mesh.ctl.command.share;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.follow.FolderRollout;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.view.ChangeText;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.install.FollowOutcome;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Backlog;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;
import tools.jackson.databind.node.ObjectNode;

/** Prints what {@code mesh follow} has done to its folder. */
final class FollowOutput implements FolderRollout.Listener {
    private static final int MAX_NAMED_FILES = 10;

    private final Path output;
    private final boolean logged;
    private final Optional<Supplier<ObjectNode>> json;
    private final Optional<JobReport> report;
    private final Runnable onLeave;
    private boolean reported;
    private Optional<Release> awaited = Optional.empty();

    /**
     * @param logged whether the lines go into the node's log, where each needs its time
     * @param json is present for {@code --json}, and returns the node's last answer
     */
    FollowOutput(
            Path output,
            boolean logged,
            Optional<Supplier<ObjectNode>> json,
            Optional<JobReport> report,
            Runnable onLeave) {
        this.output = output;
        this.logged = logged;
        this.json = json;
        this.report = report;
        this.onLeave = onLeave;
    }

    /** Returns whether the folder has been compared with a version in this run. */
    boolean hasReported() {
        return reported;
    }

    @Override
    public void checked(ReadJson read, FollowOutcome outcome) {
        if (outcome.unwritable().isEmpty() && (outcome.updated() || !reported)) {
            System.out.println(
                    json.map(it -> toJson(it.get(), read, outcome)).orElseGet(() -> time() + describe(read, outcome)));
        }
        if (outcome.updated() && outcome.unwritable().isEmpty()) {
            // The last problem concerned the version that has just been replaced.
            report.ifPresent(it -> it.failed(""));
        }
        noteAdopted(outcome.adopted());
        if (outcome.moved() > 0) {
            note("the update moved " + ChangeText.files(outcome.moved())
                    + " within the folder instead of downloading the same content again");
        }
        if (GetCommand.hasFiles(read)) {
            outcome.replaced()
                    .ifPresent(path -> System.err.println("the replaced and removed files are kept for up to "
                            + FollowedFolder.RETENTION.toDays() + " days in " + path));
        }
        reported = true;
    }

    @Override
    public void note(String sentence) {
        System.err.println("note: " + sentence);
    }

    @Override
    public void detoured() {
        report.ifPresent(JobReport::unlistFolder);
    }

    @Override
    public void left(String label) {
        note(output + " has followed the label " + PeerText.plain(label)
                + " until now; if that label's status goes on listing it, use mesh rollout forget");
        onLeave.run();
    }

    /** @param capsule is present if the failure concerns one release */
    void warn(CtlFailure failure, Optional<Bytes32> capsule) {
        System.err.println(time() + "warning: " + output
                + capsule.map(it -> " cannot use capsule " + Sizes.brief(it.hex()))
                        .orElse(" is not up to date")
                + (failure instanceof HookFailure ? ": " : ", and this command is trying again later: ")
                + failure.getMessage());
    }

    private String time() {
        return logged ? Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " : "";
    }

    /** Says once for each version that it waits for its delay. */
    void noteWaiting(RolloutStatus status) {
        RolloutState state = status.state();
        if (status.running().isPresent() && !state.backlog().waiting().isEmpty()) {
            Backlog.Entry newest = state.backlog().waiting().getLast();
            long millis = newest.dueAtMillis() - state.seen().confirmedAtMillis();
            if (millis > 0 && awaited.filter(newest.release()::isSame).isEmpty()) {
                awaited = Optional.of(newest.release());
                System.err.println(time() + "waiting " + Durations.formatRounded(millis) + " before taking version "
                        + newest.release().version() + " into " + output);
            }
        }
    }

    private void noteAdopted(Set<String> adopted) {
        if (!adopted.isEmpty()) {
            note("adopted " + ChangeText.files(adopted.size()) + " that the folder had already: "
                    + PeerText.plain(adopted.stream().limit(MAX_NAMED_FILES).collect(Collectors.joining(", ")))
                    + (adopted.size() > MAX_NAMED_FILES ? " and others" : "")
                    + ". A later version may change such a file, but until then none deletes it");
        }
    }

    /** The folder may have an earlier release than the label names, so the answer gets the installed one. */
    private String toJson(ObjectNode answer, ReadJson read, FollowOutcome outcome) {
        if (!GetCommand.hasFiles(read)) {
            answer.put("target", read.target()).put("version", read.version());
        }
        return answer.put("output", output.toString())
                .put("changed", outcome.updated())
                .put("addedFiles", outcome.added())
                .put("changedFiles", outcome.changed())
                .put("removedFiles", outcome.removed())
                .put("movedFiles", outcome.moved())
                .put("keptFiles", outcome.kept().size())
                .put("adoptedFiles", outcome.adopted().size())
                .toString();
    }

    private String describe(ReadJson read, FollowOutcome outcome) {
        String unchanged = read.confirmed() ? " is already at version " : " is still at version ";
        return output
                + (outcome.updated() ? " is now at version " : unchanged)
                + read.version()
                + (GetCommand.hasFiles(read)
                        ? ", " + ZoneText.size(read.entries(), read.bytes())
                        : " of the zone, capsule " + read.target())
                + (outcome.updated() ? "; " + ChangeText.of(outcome.added(), outcome.changed(), outcome.removed()) : "")
                + (outcome.kept().isEmpty()
                        ? ""
                        : "; " + ChangeText.files(outcome.kept().size()) + " of yours kept");
    }
}
