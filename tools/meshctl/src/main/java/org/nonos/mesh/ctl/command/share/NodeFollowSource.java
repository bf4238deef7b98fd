package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.command.capsule.CapsuleFetch;
import org.nonos.mesh.ctl.command.capsule.RequireOption;
import org.nonos.mesh.ctl.follow.FollowSource;
import org.nonos.mesh.ctl.follow.WriterSession;
import org.nonos.mesh.ctl.get.CapsuleVersion;
import org.nonos.mesh.ctl.get.NodeVersion;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.install.VersionSource;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.zone.Label;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads a followed name and its capsules through a node. Capsules are fetched unlisted. */
final class NodeFollowSource implements FollowSource {
    private static final Duration MANIFEST_TIMEOUT = Duration.ofSeconds(15);

    private final ReadSession session;
    private final ReadTarget target;
    private final WriterRequest.Subject subject;
    private final WriterSession writer;
    private final boolean unpack;
    private final boolean outsideLinks;
    private List<String> required = List.of();
    private final boolean showsBars;
    private ObjectNode lastAnswer = JsonMapper.shared().createObjectNode();
    private volatile long confirmedTimeMillis;
    private final ClockCheck clock = new ClockCheck(
            System::currentTimeMillis,
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
            () -> Math.abs(System.currentTimeMillis() - confirmedTimeMillis) < ClockCheck.TOLERANCE_MILLIS);

    NodeFollowSource(
            ReadSession session,
            ReadTarget target,
            WriterRequest.Subject subject,
            boolean unpack,
            boolean outsideLinks,
            boolean showsBars) {
        this.subject = subject;
        this.writer = new WriterSession(session::newClient);
        this.session = session;
        this.target = target;
        this.unpack = unpack;
        this.outsideLinks = outsideLinks;
        this.showsBars = showsBars;
    }

    /** Returns the check of this machine's clock, which counts as confirmed when the node has confirmed its own. */
    ClockCheck clock() {
        return clock;
    }

    /** Returns a copy of the JSON of the last read. */
    ObjectNode lastAnswer() {
        return lastAnswer.deepCopy();
    }

    @Override
    public ReadJson read(boolean expectsNoNews) throws IOException, InterruptedException {
        Answer<ReadJson> answer = session.openFollowed(expectsNoNews);
        ReadJson read = answer.value();
        if (read.knownKind() != ReadJson.Kind.CAPSULE) {
            if (!GetCommand.hasFiles(read)) {
                throw GetCommand.noFiles(read, target);
            }
        } else if (!read.path().isEmpty()) {
            throw new CtlFailure(ExitCode.USAGE, "a capsule can only be followed as a whole; leave the path out");
        }
        return taken(answer);
    }

    @Override
    public ReadJson show(String readId) {
        return taken(session.client().exchange(ReadApi.show(readId)));
    }

    private ReadJson taken(Answer<ReadJson> answer) {
        GetCommand.warn(answer.value());
        lastAnswer = (ObjectNode) answer.json();
        confirmedTimeMillis = answer.value().confirmedTimeMillis();
        return answer.value();
    }

    @Override
    public boolean isDetour() {
        return session.isDetour();
    }

    @Override
    public VersionSource files(ReadJson read) {
        return new NodeVersion(session, read, showsBars);
    }

    @Override
    public CapsuleJson find(String capsuleId) {
        NodeClient client = session.reconnect();
        return Polling.retry(
                MANIFEST_TIMEOUT,
                e -> e.exitCode() == ExitCode.NOT_FOUND,
                () -> client.send(CapsuleApi.find(capsuleId)));
    }

    @Override
    public CapsuleFiles files(CapsuleJson capsule, Runnable fetch) {
        NodeClient client = session.client();
        AtomicBoolean fetched = new AtomicBoolean();
        CapsuleVersion version = new CapsuleVersion(client, capsule, unpack, outsideLinks, () -> {
            // The fetch describes the proof, which is worth reading only once.
            if (!fetched.getAndSet(true)) {
                new CapsuleFetch(client, capsule.capsuleId(), System.err, RequireOption.of(required))
                        .watch(fetch, ProgressBar.logging(showsBars, "fetching"));
            }
        });
        return new CapsuleFiles(version.isTree(), version::isBareArchive, version);
    }

    @Override
    public Optional<Label> label() {
        return target.onlyLabel();
    }

    @Override
    public WriterRequest.Subject subject(boolean shared) {
        return shared ? subject.asShared(session.typed()) : subject;
    }

    @Override
    public WriterReply ask(WriterRequest request) {
        if (request instanceof WriterRequest.Attach attach
                && PolicyName.of(attach.spec().terms().required()).isEmpty()) {
            required = attach.spec().terms().required();
        }
        return writer.ask(request);
    }

    WriterSession writer() {
        return writer;
    }
}
