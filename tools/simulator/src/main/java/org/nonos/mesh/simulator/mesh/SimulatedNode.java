package org.nonos.mesh.simulator.mesh;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.node.ZoneStorage;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.admission.PenaltyTable;
import org.nonos.mesh.gateway.admission.ReferralBudget;
import org.nonos.mesh.onion.handshake.OnionKeyPeriod;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedProcess;
import org.nonos.mesh.simulation.VirtualTime;

/** A person's node: its key, its disks, its clock and its place in the network. Its program may start and end. */
final class SimulatedNode {

    private static final long SYNC_MICROS = 2_000;
    private static final GatewayLimits LIMITS = GatewayLimits.defaults();

    private final int number;
    private final String endpoint;
    private final ZoneStorage zoneStorage = MemoryStorage.create();
    private final IdentityKey key;
    private final RandomGenerator random;
    private final VirtualTime time;
    private final SimulatedNetwork network;
    private final boolean acceptsLinks;
    private final Conduct conduct;
    private final SimulatedHost host;
    private final Map<String, Integer> penalties = new HashMap<>();
    private final Map<Layer, SimulatedDisk> disks = new EnumMap<>(Layer.class);
    private final SimulatedContent content;
    private final Prover.Slots slots = new Prover.Slots();
    private final Map<NodeId, SimulatedLink> links = new HashMap<>();
    private final Map<EvidenceKey, EvidenceStatement> stated = new HashMap<>();
    private final Traffic traffic = new Traffic();
    private final List<ExposedService> exposed = new ArrayList<>();
    private long uplinkBytesPerSecond = Long.MAX_VALUE;
    private long uplinkFreeAtMicros;
    private @Nullable NodeProgram program;
    private @Nullable SimulatedProcess process;
    private PenaltyTable bans = noBans();
    private long startedMillis;
    private boolean guest;
    private Optional<Router> router = Optional.empty();
    private int maxLinks = LIMITS.maxLinks();
    private final ReferralBudget referrals = new ReferralBudget(LIMITS);
    private long earlierRunsMillis;
    private long unmeasuredMillis;

    /** What makes one node differ from others. */
    record Traits(int number, String endpoint, boolean acceptsLinks, long clockAheadMillis, Conduct conduct) {

        /** In a network of its own, as at home. */
        Traits(int number, boolean acceptsLinks, long clockAheadMillis, Conduct conduct) {
            this(
                    number,
                    (11 + number / 200) + "." + number % 200 + ".0.1:40512",
                    acceptsLinks,
                    clockAheadMillis,
                    conduct);
        }
    }

    SimulatedNode(Traits traits, RandomGenerator random, VirtualTime time, SimulatedNetwork network) {
        this.number = traits.number();
        this.endpoint = traits.endpoint();
        this.conduct = traits.conduct();
        this.acceptsLinks = traits.acceptsLinks();
        this.host = new SimulatedHost(time, MeshSettings.EPOCH_MILLIS + traits.clockAheadMillis());
        this.random = random;
        this.time = time;
        this.network = network;
        this.content = new SimulatedContent(network.capsules());
        byte[] seed = new byte[IdentityKey.SEED_BYTES];
        random.nextBytes(seed);
        this.key = new IdentityKey(seed);
        for (Layer layer : Layer.values()) {
            disks.put(layer, new SimulatedDisk(SYNC_MICROS));
        }
    }

    int number() {
        return number;
    }

    NodeId id() {
        return key.nodeId();
    }

    IdentityKey key() {
        return key;
    }

    RandomGenerator random() {
        return random;
    }

    SimulatedDisk disk(Layer layer) {
        return Objects.requireNonNull(disks.get(layer));
    }

    SimulatedContent content() {
        return content;
    }

    Prover.Slots slots() {
        return slots;
    }

    SimulatedNetwork network() {
        return network;
    }

    Map<NodeId, SimulatedLink> links() {
        return links;
    }

    Traffic traffic() {
        return traffic;
    }

    /** Forgets what the node has sent so far. */
    void measureAnew() {
        traffic.clear();
        unmeasuredMillis = upMillis();
    }

    /** Returns for how long the node has run while its {@link #traffic} was counted. */
    long measuredMillis() {
        return upMillis() - unmeasuredMillis;
    }

    /** The hidden services that it hosts whenever it runs. */
    List<ExposedService> exposed() {
        return exposed;
    }

    void limitUplink(long bytesPerSecond) {
        uplinkBytesPerSecond = bytesPerSecond;
    }

    /** Queues bytes on the line that all its links share; returns the microseconds until they have left. */
    long transmit(int bytes) {
        uplinkFreeAtMicros = Math.max(uplinkFreeAtMicros, time.nowMicros()) + 1_000_000L * bytes / uplinkBytesPerSecond;
        return uplinkFreeAtMicros - time.nowMicros();
    }

    String endpoint() {
        return endpoint;
    }

    /** Call this before the node's start. Its own endpoint should then be a private one. */
    void placeBehind(Router site) {
        router = Optional.of(site);
    }

    Optional<Router> router() {
        return router;
    }

    /** Returns whether no router keeps the other node's dials out. */
    boolean isOpenTo(SimulatedNode other) {
        return router.isEmpty() || router.equals(other.router);
    }

    String endpointSeenBy(SimulatedNode other) {
        return isOpenTo(other) ? endpoint : router.orElseThrow().endpointOf(this, other);
    }

    ZoneStorage zoneStorage() {
        return zoneStorage;
    }

    /** Those of the present week. */
    OnionKeys onionKeys() {
        long period = OnionKeyPeriod.at(id(), clocks().wallMillis()).number();
        return OnionKeys.of(id(), key.deriveSecret(OnionKeyPeriod.secretLabel(period)))
                .withPrevious(key.deriveSecret(OnionKeyPeriod.secretLabel(period - 1)));
    }

    /** False behind a router that lets nobody in. */
    boolean acceptsLinks() {
        return acceptsLinks;
    }

    boolean isAlive() {
        return program != null;
    }

    /** When its program was started, in virtual time. */
    long upSinceMillis() {
        return startedMillis;
    }

    /** For how long it has run in all. */
    long upMillis() {
        return earlierRunsMillis + (isAlive() ? time.nowMillis() - startedMillis : 0);
    }

    Conduct conduct() {
        return conduct;
    }

    /** Before its start. */
    void becomeGuest() {
        guest = true;
    }

    boolean isGuest() {
        return guest;
    }

    /** As for the contact in a ticket or a link. */
    void dial(SimulatedNode contact) {
        network.dial(this, contact.id(), List.of(contact.endpoint()));
    }

    boolean isHonest() {
        return conduct == Conduct.HONEST;
    }

    Clocks clocks() {
        return host.clocks();
    }

    void moveClock(long byMillis) {
        host.moveClock(byMillis);
    }

    /** Whether no partition lies between the two. */
    boolean reaches(SimulatedNode other) {
        return network.reaches(this, other);
    }

    /** As the gateway does: a peer that has earned too much loses its link and is kept out for a while. */
    void penalise(NodeId peer, String reason, int weight) {
        SimulatedLink link = links.get(peer);
        if (link != null) {
            penalties.merge(
                    reason + (link.to().isHonest() ? " of an honest peer" : " of a hostile peer"), 1, Integer::sum);
            if (bans.penalise(peer, weight, time.nowMillis())) {
                after(0, () -> link.close(LinkEnd.BANNED));
            }
        }
    }

    /** How often it has penalised peers, by reason. */
    Map<String, Integer> penalties() {
        return penalties;
    }

    /** The last evidence that it has signed under each key. */
    Map<EvidenceKey, EvidenceStatement> stated() {
        return stated;
    }

    boolean admits(SimulatedNode peer) {
        return !bans.isBanned(peer.id(), time.nowMillis());
    }

    void limitLinks(int max) {
        maxLinks = max;
    }

    boolean isFull() {
        return links.size() >= maxLinks;
    }

    /** Whether it greets the peer although it is full. */
    boolean refers(SimulatedNode peer) {
        boolean admitted = referrals.admit(
                InetAddress.ofLiteral(peer.endpoint.substring(0, peer.endpoint.indexOf(':')))
                        .getAddress(),
                time.nowMillis());
        if (admitted) {
            time.afterMillis(ReferralBudget.LINK_MILLIS, referrals::release);
        }
        return admitted;
    }

    private static PenaltyTable noBans() {
        return new PenaltyTable(LIMITS.penaltyLimit(), 1_000L * LIMITS.banSeconds(), LIMITS.maxRemembered());
    }

    @Override
    public String toString() {
        return "node " + number;
    }

    boolean isLinked(NodeId peer) {
        return links.containsKey(peer);
    }

    /** The running program. */
    NodeProgram program() {
        return Objects.requireNonNull(program, "the node is down");
    }

    void start(MeshSettings settings) {
        if (program == null) {
            process = host.start();
            startedMillis = time.nowMillis();
            program = new NodeProgram(this, settings, process);
            program.start();
            conduct.begin(this);
        }
    }

    /** As by kill -9: what was not synced is gone. */
    void kill() {
        earlierRunsMillis = upMillis();
        bans = noBans();
        if (program != null) {
            program.stopThreads();
        }
        program = null;
        host.kill();
        network.died(this);
        links.clear();
    }

    /** Happens unless the program has ended before. */
    void after(long delayMicros, Runnable action) {
        Objects.requireNonNull(process, "the node never ran").after(delayMicros, action);
    }

    // From the network, while the program runs

    void linkUp(SimulatedLink link, boolean weOpened, boolean inbound, byte[] secret) {
        links.put(link.to().id(), link);
        long rttMicros = 2 * network.delayMicros(this, link.to());
        program().linkUp(link.to(), weOpened, inbound, secret, rttMicros);
    }

    void linkDown(NodeId peer, LinkEnd reason) {
        links.remove(peer);
        program().linkDown(peer, reason);
    }

    void dialFailed(NodeId peer, LinkEnd reason) {
        program().dialFailed(peer, reason);
    }

    void frameIn(NodeId peer, Layer layer, int message, byte[] payload) {
        if (conduct.receives(layer, message)) {
            program().frameIn(peer, layer, message, payload);
        }
    }

    void cellsIn(NodeId peer, byte[][] cells) {
        program().cellsIn(peer, cells);
    }

    /** To linked peers; others are passed over. */
    void send(List<NodeId> peers, Layer layer, int message, byte[] payload) {
        for (NodeId peer : peers) {
            SimulatedLink link = links.get(peer);
            if (link != null && network.tap().letsSend(layer)) {
                link.frame(layer, message, payload);
            }
        }
    }
}
