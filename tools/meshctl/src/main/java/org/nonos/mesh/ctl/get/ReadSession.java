package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.LayerUnavailable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.run.TemporaryNode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneLink;

/** Looks one target up, through the user's node if that runs and reaches it, else through a temporary node. */
public final class ReadSession implements AutoCloseable {

    /** For a new node to learn of the directories and build its first circuits. */
    private static final Duration BOOTSTRAP_TIMEOUT = Duration.ofSeconds(45);

    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(60);

    private final OwnNode own;
    private final ReadTarget target;
    private final boolean stale;
    private final boolean whole;
    private @Nullable TemporaryNode temporary;
    private @Nullable NodeClient client;
    private boolean ownHasRun;

    public ReadSession(OwnNode own, ReadTarget target, boolean stale, boolean whole) {
        this.own = own;
        this.target = target;
        this.stale = stale;
        this.whole = whole;
    }

    /** The node that the last {@link #open} or {@link #connect} chose. */
    public NodeClient client() {
        return Objects.requireNonNull(client);
    }

    /** Chooses a node without a lookup. Returns whether it is the user's own. */
    public boolean connect() throws IOException, InterruptedException {
        // Whoever stops their node during a follow does not expect another to start.
        ownHasRun = ownHasRun || !own.isStopped();
        if (ownHasRun) {
            use(own.connector().get());
            return true;
        }
        // Starting the user's node would also start its services, and without the options that it usually has.
        if (target.needsPetname()) {
            throw own.exists()
                    ? new CtlFailure(
                            ExitCode.UNREACHABLE,
                            "names are kept by the node of " + own.data()
                                    + ", which does not run; start it with mesh up, or give the link")
                    : new CtlFailure(
                            ExitCode.NOT_FOUND,
                            "no node has run in " + own.data()
                                    + ", so no name is known; give the link, which begins with mesh:");
        }
        if (temporary == null && own.exists()) {
            System.err.println("note: the node of " + own.data()
                    + " does not run, so its peers, its deny list and the versions that it has seen are not used");
        }
        useTemporary(target.link(_ -> Optional.empty()).flatMap(ZoneLink::invitation));
        return false;
    }

    /** Finds the newest version. */
    public Answer<ReadJson> open() throws IOException, InterruptedException {
        if (!connect()) {
            return openAsNewcomer(target.text());
        }
        try {
            Answer<ReadJson> read = lookUp(target.text());
            stopTemporary();
            return read;
        } catch (NodeRefusal e) {
            if (own.remote() || !NodeRefusal.hasCode(e, RefusalCode.LINK_UNREACHABLE)) {
                throw e;
            }
            ZoneLink link = target.link(this::petname)
                    .filter(it -> it.invitation().isPresent())
                    .orElseThrow(() -> e);
            if (temporary == null) {
                System.err.println("your node cannot reach the link, and does not join other meshes by itself");
            }
            useTemporary(link.invitation());
            return openAsNewcomer(link.secretText());
        }
    }

    /** Why a download broke off, in the node's words if it has any. */
    public CtlFailure explain(ReadJson read, CtlFailure failure) {
        if (failure.exitCode() != ExitCode.UNREACHABLE) {
            return failure;
        }
        try {
            String reason = client().send(ReadApi.show(read.readId())).failure();
            return new CtlFailure(
                    ExitCode.TRY_LATER, PeerText.plain(Objects.requireNonNullElse(reason, "the download broke off")));
        } catch (CtlFailure e) {
            return failure;
        }
    }

    /** Opens the target again once the user's node is back; throws {@code failure} if it stays away. */
    Answer<ReadJson> reopenAfterRestart(CtlFailure failure) throws InterruptedException {
        if (temporary != null) {
            throw failure;
        }
        System.err.println("the node has stopped; waiting up to " + RESTART_TIMEOUT.toSeconds() + " s for it");
        Polling polling = new Polling();
        while (!own.isReady()) {
            if (!polling.pauseWithin(RESTART_TIMEOUT)) {
                throw failure;
            }
        }
        use(own.connector().get());
        return lookUpAfterStart(target.text());
    }

    /** Whether the same call may succeed later. */
    public static boolean mayPass(CtlFailure failure) {
        return failure instanceof LayerUnavailable || failure.exitCode() == ExitCode.TRY_LATER;
    }

    private Answer<ReadJson> openAsNewcomer(String text) throws InterruptedException {
        try {
            return lookUpAfterStart(text);
        } catch (CtlFailure e) {
            stopTemporary();
            throw e;
        }
    }

    private Answer<ReadJson> lookUpAfterStart(String text) throws InterruptedException {
        return Polling.retry(BOOTSTRAP_TIMEOUT, ReadSession::mayPass, () -> lookUp(text));
    }

    private Answer<ReadJson> lookUp(String text) {
        return client().exchange(ReadApi.open(text, stale, whole));
    }

    private Optional<ZoneLink> petname(Petname name) {
        return client().list(ReadApi.names())
                .filter(it -> it.name().equals(name.text()))
                .findFirst()
                .flatMap(it -> ZoneLink.parse(it.link()).asOptional());
    }

    private void useTemporary(Optional<String> invitation) throws IOException, InterruptedException {
        if (temporary == null) {
            temporary = TemporaryNode.start(own.data(), invitation);
        }
        use(temporary.connect());
    }

    private void use(@Nullable NodeClient next) {
        if (client != null) {
            client.close();
        }
        client = next;
    }

    private void stopTemporary() {
        if (temporary != null) {
            temporary.close();
            temporary = null;
        }
    }

    @Override
    public void close() {
        use(null);
        stopTemporary();
    }
}
