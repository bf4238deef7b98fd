package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.Work;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;

/**
 * Takes the steps that the node's follow hands to its folder, and stores what the folder must remember. After a failed call
 * nobody knows what the node has done, so this object then stays lost, and a new one attaches with what the folder holds.
 */
final class NodeDriver {
    private final FolderRollout.Parts parts;
    private final FolderHost host;
    private final Path ledgerFile;
    private byte[] storedLedger;
    private volatile RolloutStatus status;
    private Optional<CtlFailure> loss =
            Optional.of(new CtlFailure(ExitCode.UNREACHABLE, "the node has not been reached yet"));
    /** The node shortens a failure's text and drops its cause, from which the command's exit status comes. */
    private final Map<Work.Step, RolloutFailure> ownFailures = new EnumMap<>(Work.Step.class);

    private Optional<Bytes32> admitted = Optional.empty();
    private long asked;
    private Optional<String> readId = Optional.empty();
    private Optional<String> waitsFor = Optional.empty();

    /** @param stored is the status until the node has given one */
    NodeDriver(FolderRollout.Parts parts, FolderHost host, RolloutStatus stored) throws IOException {
        this.parts = parts;
        this.host = host;
        this.status = stored;
        this.ledgerFile = parts.folder().stateFile("approvals");
        this.storedLedger =
                Files.notExists(ledgerFile) ? ApprovalLedger.EMPTY.encode() : Files.readAllBytes(ledgerFile);
        if (!ApprovalLedger.decode(storedLedger).isOk()) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    ledgerFile
                            + " is damaged; restore it, or delete it to make the folder forget which approvals it has seen");
        }
    }

    void attach(List<String> required) {
        loss = Optional.empty();
        tell(new WriterRequest.Attach(
                parts.source().subject(!host.release),
                parts.terms().spec().requiring(required),
                parts.terms().every().toMillis(),
                status.state(),
                storedLedger));
    }

    /** Returns how many requests for a fresh report the node has heard. */
    long asked() {
        return asked;
    }

    /** Returns the node's latest read of a shared folder, if it has made one. */
    Optional<String> readId() {
        return readId;
    }

    /** Returns why the node does not run this follow. */
    Optional<CtlFailure> loss() {
        return loss;
    }

    RolloutStatus status() {
        return status;
    }

    void report(RolloutInput input) {
        tell(new WriterRequest.Report(input));
    }

    /** Sends a request whose failure must not interrupt a hook or a rollback. */
    Optional<WriterReply> tell(WriterRequest request) {
        try {
            return Optional.of(send(request));
        } catch (CtlFailure _) {
            return Optional.empty();
        }
    }

    /** Takes one step if one is due, and returns the milliseconds until it should be called again. */
    long advance() {
        Optional<WriterReply> reply = tell(new WriterRequest.Advance());
        Optional<Work> work = reply.flatMap(WriterReply::work);
        try {
            host.discardUnless(status.next().map(Release::capsule));
        } catch (RolloutFailure _) {
            // What cannot be discarded now is discarded before the next release is staged.
        }
        work.ifPresent(it -> report(perform(it)));
        return reply.map(WriterReply::millis).orElse(Long.MAX_VALUE);
    }

    private RolloutInput.Result perform(Work work) {
        Release release = work.release();
        try {
            switch (work.step()) {
                case JUDGE -> {
                    return host.judge(release)
                            .<RolloutInput.Result>map(RolloutInput.Approved::new)
                            .orElseGet(RolloutInput.Lost::new);
                }
                case PREPARE -> {
                    return new RolloutInput.Approved(host.prepare(
                            release, () -> status.next().filter(release::isSame).isPresent()));
                }
                case SWITCH -> host.switchTo(release);
                case ACTIVATE -> host.activate(release);
                case INSPECT, LOOK_UP -> throw new IllegalStateException("only the node takes this step");
            }
            return new RolloutInput.Done();
        } catch (RolloutFailure e) {
            ownFailures.put(work.step(), e);
            return new RolloutInput.Failed(e);
        }
    }

    /** Returns the failure that the folder has met, of which the status has only a copy. */
    RolloutFailure originalOf(RolloutFailure shown) {
        return ownFailures.values().stream()
                .filter(it -> it.sentence().equals(shown.sentence()))
                .findFirst()
                .orElse(shown);
    }

    /** Has the node judge a release, and returns when its approvals expire, or 0 if none are required. */
    long admit(Release release, boolean next) throws IOException {
        if (!next) {
            admitted = Optional.empty();
        }
        WriterReply reply = send(new WriterRequest.Judge(release, next)).orThrow();
        storeLedger(reply.ledger());
        if (!next) {
            admitted = Optional.of(release.capsule());
        }
        return reply.millis();
    }

    /** A bad release may have taken the node down, in which case the node's last verdict on the running release counts. */
    boolean mayReturnTo(Bytes32 capsule) {
        return tell(new WriterRequest.JudgePrevious(capsule))
                .map(it -> it.failure().isEmpty())
                .orElse(admitted.equals(Optional.of(capsule)));
    }

    byte[] digestsOf(Bytes32 capsule) {
        return send(new WriterRequest.Digests(capsule)).orThrow().digests();
    }

    void fetch(Bytes32 capsule) {
        send(new WriterRequest.Fetch(capsule)).orThrow();
    }

    private WriterReply send(WriterRequest request) {
        if (loss.isPresent()) {
            throw loss.get();
        }
        WriterReply reply;
        try {
            reply = parts.source().ask(request);
        } catch (CtlFailure e) {
            loss = Optional.of(e);
            throw e;
        }
        status = reply.status();
        asked = reply.asked();
        readId = reply.readId();
        if (reply.failure().isEmpty() && !reply.waitsFor().equals(waitsFor)) {
            waitsFor = reply.waitsFor();
            waitsFor.map(PeerText::plain).ifPresent(parts.listener()::note);
        }
        host.store(status.state());
        try {
            storeLedger(reply.ledger());
        } catch (IOException _) {
            // No release is admitted until the ledger has been written.
        }
        return reply;
    }

    private void storeLedger(byte[] ledger) throws IOException {
        if (!Arrays.equals(ledger, storedLedger)) {
            DurableFiles.replace(ledgerFile, ledger);
            parts.folder().keepState();
            storedLedger = ledger;
        }
    }
}
