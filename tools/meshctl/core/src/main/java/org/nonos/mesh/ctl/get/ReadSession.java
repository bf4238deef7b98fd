package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.LayerUnavailable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.ProgressTimeout;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.run.OnDemandNode;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.ctl.run.TemporaryNode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneLink;

/** Looks one target up, through the user's node if that reaches it, else through a temporary node. */
public final class ReadSession implements AutoCloseable {

    /** For a new node to learn of the directories and build its first circuits. */
    private static final Duration BOOTSTRAP_TIMEOUT = Duration.ofSeconds(45);

    /** A first peer that names fewer nodes than this has named all, so there is little more to wait for. */
    private static final int GREETING_NODES = 16;

    private static final Duration SMALL_MESH_TIMEOUT = Duration.ofSeconds(4);

    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(60);

    private final OwnNode own;
    private final ReadTarget target;
    private final boolean stale;
    private final boolean whole;
    private final DialConsent consent;
    private final SilenceNotice notice;
    private final SlowNotice slow = new SlowNotice();
    private @Nullable Boolean direct;
    private String routeNote = "";
    private String newcomerText = "";
    private boolean following;
    private boolean recheck;
    private boolean listed;
    private @Nullable TemporaryNode temporary;
    private @Nullable NodeClient client;
    private @Nullable OnDemandNode running;
    private @Nullable Thread pathNotice;

    /** An owner without other peers sets its service up only once the reader is there. */
    private boolean awaitsOwner;

    public ReadSession(OwnNode own, ReadTarget target, boolean stale, boolean whole, DialConsent consent) {
        this.own = own;
        this.target = target;
        this.stale = stale;
        this.whole = whole;
        this.consent = consent;
        this.notice = new SilenceNotice(!whole);
    }

    /** @param chosen whether to read without relays; null: as the node remembers for the mirror */
    public void chooseDirect(@Nullable Boolean chosen) {
        if (Boolean.TRUE.equals(chosen) && whole) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--direct does not use the cache, which --whole needs; leave out one of the two options");
        }
        if (Boolean.TRUE.equals(chosen) && target.capsuleId().isPresent()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--direct reads from a link's mirror, and a capsule has none; leave it out, or fetch it in public with mesh capsule fetch --direct");
        }
        direct = chosen;
    }

    /** @param chosen whether the follow names its node anyway, so that its lookups need not wait for a path with two relays */
    public void chooseListed(boolean chosen) {
        listed = chosen;
    }

    /** Has the bar of a download say why it is slow, and returns it. */
    public ProgressBar watch(ProgressBar bar, ReadJson read) {
        return slow.watch(bar, () -> client().send(ReadApi.route(read.readId())));
    }

    /** Uses the user's data folder if there is one, even if its node has to be started for that. */
    public void preferOwnNode() throws IOException, InterruptedException {
        if (running == null && (own.exists() || !own.isStopped())) {
            running = OnDemandNode.open(own);
            running.awaitPeers();
        }
    }

    /** Uses the user's node, and never starts it. A kept job waits while its node is away. */
    public void useSupervisedNode() {
        running = OnDemandNode.supervised(own);
    }

    /** The node that the last {@link #open} or {@link #connect} chose. */
    public NodeClient client() {
        return Objects.requireNonNull(client);
    }

    /** Returns another client of the same node, which a later lookup does not close. The caller closes it. */
    public NodeClient newClient() {
        return temporary != null ? temporary.connect() : own.connector().get();
    }

    /** Replaces {@link #client} with a new client of the same node, whose address and token may have changed with a restart. */
    public NodeClient reconnect() {
        use(newClient());
        return client();
    }

    /** Returns the target as the chosen node knows it. A temporary node has no petnames. */
    public String typed() {
        return temporary != null ? newcomerText : target.text();
    }

    /** Returns whether a temporary node is in use although the user's own one runs. */
    public boolean isDetour() {
        return temporary != null && !own.isStopped();
    }

    /** Chooses a node without a lookup. Returns whether it is the user's own. */
    public boolean connect() throws IOException, InterruptedException {
        // A node that came online for each link would show its peers when its user reads.
        if (!own.isStopped() || target.needsPetname() || hasDenyList()) {
            preferOwnNode();
        }
        // Whoever stops their node during a follow does not expect another to start.
        if (running != null) {
            use(own.connector().get());
            return true;
        }
        if (target.needsPetname()) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND,
                    "no node has run in " + own.data()
                            + ", so no name is known; give the link, which begins with mesh:");
        }
        if (temporary == null && own.exists()) {
            System.err.println("note: the node of " + own.data()
                    + " does not run, so its peers and the versions that it has seen are not used");
        }
        useTemporary(target.link(_ -> Optional.empty()));
        return false;
    }

    /** Only the user's own node can decrypt that list. The folder exists once anything has been denied. */
    private boolean hasDenyList() {
        return Files.isDirectory(own.data().resolve("gateway/zone-keys/denied"));
    }

    /** Finds the newest version. */
    public Answer<ReadJson> open() throws IOException, InterruptedException {
        notice.start();
        try {
            return find();
        } finally {
            notice.cancel();
        }
    }

    /** @param expectsNoNews one node's word that nothing has changed is enough */
    public Answer<ReadJson> openFollowed(boolean expectsNoNews) throws IOException, InterruptedException {
        following = true;
        recheck = expectsNoNews;
        try {
            return open();
        } finally {
            recheck = false;
        }
    }

    private Answer<ReadJson> find() throws IOException, InterruptedException {
        if (!connect()) {
            return openAsNewcomer(target.text());
        }
        // A follow's status has the reason.
        if (!following && pathNotice == null) {
            pathNotice = PathNotice.start(own.connector());
        }
        try {
            Answer<ReadJson> read = lookUpInOwnMesh();
            stopTemporary();
            return read;
        } catch (NodeRefusal e) {
            if (own.remote() || !NodeRefusal.hasCode(e, RefusalCode.LINK_UNREACHABLE)) {
                throw e;
            }
            ZoneLink link = target.link(name -> petname(client(), name))
                    .filter(it -> !it.endpoints().isEmpty())
                    .orElseThrow(() -> e);
            useTemporary(Optional.of(link));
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
        ProgressTimeout timeout = ProgressTimeout.ofNode(RESTART_TIMEOUT, own.data());
        while (!own.isReady()) {
            polling.pause();
            if (timeout.isOver()) {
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

    private Answer<ReadJson> openAsNewcomer(String text) {
        newcomerText = text;
        try {
            return lookUpAfterStart(text);
        } catch (CtlFailure e) {
            stopTemporary();
            throw e;
        }
    }

    private Answer<ReadJson> lookUpAfterStart(String text) {
        Polling polling = new Polling(200, 500);
        return polling.repeat(
                BOOTSTRAP_TIMEOUT,
                e -> mayPass(e) && !(polling.hasLasted(SMALL_MESH_TIMEOUT) && hasAskedEverybody()),
                () -> lookUp(text));
    }

    private boolean hasAskedEverybody() {
        StatusJson status = client().send(NodeApi.status());
        return !awaitsOwner && status.links() > 0 && status.peers() < GREETING_NODES;
    }

    private Answer<ReadJson> lookUpInOwnMesh() {
        boolean joining = running != null
                && running.isOnDemand()
                && client().send(NodeApi.status()).links() > 0;
        return joining ? lookUpAfterStart(target.text()) : lookUp(target.text());
    }

    private Answer<ReadJson> lookUp(String text) {
        Answer<ReadJson> answer = client().exchange(callFor(text));
        String mirror = answer.value().directMirror();
        if (mirror != null) {
            noteRoute("reading directly: the mirror " + PeerText.plain(mirror) + " sees who reads this");
        } else if (Boolean.TRUE.equals(direct)) {
            noteRoute("note: there is no mirror to read directly, so the zone itself is read over circuits");
        }
        return answer;
    }

    private Call<ReadJson> callFor(String text) {
        if (!following) {
            return ReadApi.open(text, stale, whole, direct);
        }
        return listed && direct == null ? ReadApi.followListed(text) : ReadApi.follow(text, direct, recheck);
    }

    /** Tells the user if her own node cannot hide its reads. A temporary node and a direct read have said who sees them. */
    public void noteReducedAnonymity() {
        if (temporary != null || !routeNote.isEmpty()) {
            return;
        }
        try {
            String anonymity = client().send(NodeApi.status()).anonymity();
            if (anonymity.startsWith("reduced anonymity")) {
                System.err.println("note: other nodes may be able to tell that this node has read this, because it has "
                        + PeerText.plain(anonymity));
            }
        } catch (CtlFailure _) {
            // The download is complete, so a node that has stopped since must not fail the command.
        }
    }

    private void noteRoute(String note) {
        if (!note.equals(routeNote)) {
            routeNote = note;
            System.err.println(note);
        }
    }

    private static Optional<ZoneLink> petname(NodeClient node, Petname name) {
        return node.list(ReadApi.names())
                .filter(it -> it.name().equals(name.text()))
                .findFirst()
                .flatMap(it -> ZoneLink.parse(it.link()).asOptional());
    }

    private void useTemporary(Optional<ZoneLink> link) throws IOException, InterruptedException {
        if (temporary == null) {
            FolderSettings settings = FolderSettings.of(own.data());
            boolean member = settings.wasStartedByHand() || (running != null && !running.isOnDemand());
            temporary = TemporaryNode.start(
                    own, link, what -> notice.without(() -> consent.require(settings, member, what)));
        }
        use(temporary.connect());
        awaitsOwner = link.filter(it -> !it.contacts().isEmpty()).isEmpty();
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
    public void close() throws IOException {
        if (pathNotice != null) {
            pathNotice.interrupt();
        }
        use(null);
        stopTemporary();
        if (running != null) {
            running.close();
        }
    }
}
