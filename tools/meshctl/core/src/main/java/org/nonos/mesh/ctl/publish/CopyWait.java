package org.nonos.mesh.ctl.publish;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.follow.CandidateJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.rollout.follow.LabelName;

/** Waits until another node serves a release. It shows the progress, and says what to do if no node fetches the release. */
public final class CopyWait {

    /** A seed that follows the label has begun its download by this time. */
    private static final long IDLE_MILLIS = 15_000;

    /** Says what is being copied. Its length is 0 if that is unknown. */
    public record Subject(String words, long bytes) {

        public static final Subject APPROVALS = new Subject("the capsule with the approvals", 0);

        public static Subject release(long bytes) {
            return new Subject("the whole release", bytes);
        }
    }

    /**
     * @param needsAcceptance is true if only the copies of accepted nodes count
     * @param link gives the zone's link, unless the caller may not read it
     */
    public record Target(LabelName name, boolean needsAcceptance, Supplier<Optional<String>> link) {}

    private final Target target;
    private final LabelName name;
    private final String capsuleId;
    private final Subject subject;
    private final Duration timeout;
    private final ProgressBar bar;
    private final PrintStream err;
    private long uploadedBytes;
    private long progressAtMillis;
    private boolean advised;

    public CopyWait(
            Target target, String capsuleId, Subject subject, Duration timeout, ProgressBar bar, PrintStream err) {
        this.target = target;
        this.name = target.name();
        this.capsuleId = capsuleId;
        this.subject = subject;
        this.timeout = timeout;
        this.bar = bar;
        this.err = err;
    }

    /**
     * Returns the addresses of the nodes that serve the release.
     *
     * @throws CtlFailure if the time is over, or the node refuses the call
     */
    public List<String> run(Supplier<CandidateJson> node, LongSupplier elapsedMillis, Runnable pause) {
        err.println("waiting up to " + timeout.toSeconds() + " s for another node to have " + subject.words());
        while (true) {
            CandidateJson status = ask(node);
            if (!status.copies().isEmpty()) {
                say(status.copies().getFirst() + " has " + subject.words() + " and serves it");
                return status.copies();
            }
            boolean late = elapsedMillis.getAsLong() >= timeout.toMillis();
            show(status, elapsedMillis.getAsLong(), late);
            if (late) {
                throw unmoved(
                        ExitCode.TRY_LATER,
                        "no other node served " + subject.words() + " within " + timeout.toSeconds()
                                + " s; --timeout allows more time.");
            }
            pause.run();
        }
    }

    private CandidateJson ask(Supplier<CandidateJson> node) {
        try {
            return node.get();
        } catch (CtlFailure e) {
            throw unmoved(
                    e.exitCode(),
                    "waiting for a copy failed: "
                            + String.valueOf(e.getMessage()).replaceFirst("\\.?$", "."));
        }
    }

    private CtlFailure unmoved(int exitCode, String cause) {
        return new CtlFailure(
                exitCode,
                cause + " The capsule is published, but " + name.text() + " has not moved. Publish again"
                        + (subject.equals(Subject.APPROVALS)
                                ? ", with the same approvals."
                                : ", or move it without a copy: mesh zone set "
                                        + name.zone().text() + " "
                                        + name.label().text() + " " + capsuleId));
    }

    private void show(CandidateJson status, long nowMillis, boolean late) {
        if (status.uploadedBytes() != uploadedBytes) {
            uploadedBytes = status.uploadedBytes();
            progressAtMillis = nowMillis;
        }
        if (!advised
                && (!status.labelExists()
                        || nowMillis - progressAtMillis >= IDLE_MILLIS
                        || (late && (uploadedBytes == 0 || target.needsAcceptance())))) {
            advised = true;
            say(advice(status));
        }
        bar.update(
                uploadedBytes,
                subject.bytes(),
                status.offers() > 0
                        ? "testing another node's copy"
                        : Sizes.bytes(uploadedBytes) + " sent"
                                + (subject.bytes() == 0 ? "" : "; the release has " + Sizes.bytes(subject.bytes())));
    }

    private String advice(CandidateJson status) {
        String zone = name.zone().text();
        return (status.labelExists() ? obstacle(status) : name.text() + " is new, so no node follows it yet.")
                + "\nRun this on another node that stays online, and it fetches each release:"
                + "\n  mesh name add " + zone + " '" + target.link().get().orElse("LINK") + "'"
                + "\n  mesh seed " + name.text() + " --follow"
                + (target.needsAcceptance()
                        ? " --report\nAnybody can copy a public release, so accept that node here:\n  mesh rollout accept "
                                + name.text() + " NODE"
                        : "");
    }

    private static String obstacle(CandidateJson status) {
        if (status.offers() > 0) {
            return "Another node offers the release, but a test download from it has not succeeded.";
        }
        if (!status.unaccepted().isEmpty()) {
            return "Only nodes that you have not accepted offer the release, such as "
                    + status.unaccepted().getFirst() + ".";
        }
        return status.announced()
                ? "No node is fetching the release. Hidden sites, and mesh follow without --listed, offer no copies, and a seed that refuses a release says why in its log."
                : "The followers have not been told of the release, because no other node has answered; mesh doctor checks the connections.";
    }

    private void say(String text) {
        bar.clear();
        err.println(text);
    }
}
