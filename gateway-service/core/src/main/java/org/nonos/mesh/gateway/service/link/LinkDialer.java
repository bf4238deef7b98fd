package org.nonos.mesh.gateway.service.link;

import io.netty.channel.ChannelFuture;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.link.LinkEnd;

/** The dials and punches under way, one for each peer at most, and how the last ones failed. */
final class LinkDialer {

    private final LinkNode node;
    private final LinkSockets sockets;
    private final LinkTable table;
    private final Map<NodeId, Attempt> attempts = new ConcurrentHashMap<>();
    private final Map<NodeId, LinkEnd> failures;
    private final Map<NodeId, List<HostLookup>> lookups;

    /** Holds the peers whose last link came from a punch. */
    private final Set<NodeId> punched;

    private final AtomicLong sequence;
    private volatile Set<NodeId> members = Set.of();
    private final List<Detour.Source> detours = new CopyOnWriteArrayList<>();

    /** One way of coming to a link. */
    sealed interface Attempt permits Dial, Punch {
        /** Gives up the connections that are not made yet. */
        void cancel();
    }

    LinkDialer(LinkNode node, LinkSockets sockets, LinkTable table) {
        this.node = node;
        this.sockets = sockets;
        this.table = table;
        this.failures =
                Collections.synchronizedMap(new BoundedMap<>(node.limits().maxRemembered()));
        this.lookups =
                Collections.synchronizedMap(new BoundedMap<>(node.limits().maxRemembered()));
        this.punched = Collections.synchronizedSet(
                Collections.newSetFromMap(new BoundedMap<>(node.limits().maxRemembered())));
        this.sequence = new AtomicLong(Math.max(0, node.wallMillis()));
    }

    /** @param named targets whose host names may be looked up in any case */
    void dial(NodeId peer, Collection<String> targets, Collection<String> named) {
        Dial dial = new Dial(peer, this, sockets.executor(), false);
        if (attempts.get(peer) instanceof Dial running && running.isRedial() && attempts.replace(peer, running, dial)) {
            running.yieldTo(targets, () -> begin(dial, peer, targets, named));
        } else if (register(dial, peer)) {
            begin(dial, peer, targets, named);
        }
    }

    /** Any other dial takes the place of this one, because its addresses may be newer. */
    void redial(NodeId peer, Collection<String> targets) {
        Dial dial = new Dial(peer, this, sockets.executor(), true);
        if (register(dial, peer)) {
            begin(dial, peer, targets, List.of());
        }
    }

    /** Returns whether the dial is needed and allowed, and is now the only attempt for the peer. */
    private boolean register(Dial dial, NodeId peer) {
        if (!mayBegin(peer) || attempts.putIfAbsent(peer, dial) != null) {
            return false;
        }
        if (table.has(peer)) {
            // The last dial has come to its link since the look above.
            attempts.remove(peer, dial);
            return false;
        }
        return true;
    }

    private void begin(Dial dial, NodeId peer, Collection<String> targets, Collection<String> named) {
        DialFilter filter = node.settings().dialFilter();
        List<Detour> ways = detours.stream()
                .flatMap(source -> source.to(peer, targets).stream())
                .filter(filter::allows)
                .toList();
        if (!mayDialDirectly(peer)) {
            dial.begin(List.of(), ways);
            return;
        }
        Runnable begin = () -> dial.begin(resolve(peer, targets, named), ways);
        if (named.isEmpty() && !node.settings().lookUpNames()) {
            begin.run();
        } else {
            // A name server may take many seconds.
            Thread.ofPlatform().name("mesh-gateway-lookup").daemon(true).start(begin);
        }
    }

    private List<InetSocketAddress> resolve(NodeId peer, Collection<String> targets, Collection<String> named) {
        DialFilter filter = node.settings().dialFilter();
        List<HostLookup> all = targets.stream()
                .filter(target -> !OverlayEndpoint.isReserved(target))
                .limit(Hello.MAX_ENDPOINTS)
                .map(target -> new HostLookup(
                        target,
                        filter.addresses(target, node.settings().lookUpNames() || named.contains(target))
                                .limit(Hello.MAX_ENDPOINTS)
                                .toList()))
                .toList();
        if (!named.isEmpty()) {
            lookups.put(
                    peer, all.stream().filter(it -> named.contains(it.target())).toList());
        }
        return all.stream()
                .flatMap(it -> it.addresses().stream())
                .flatMap(Endpoints::onEachInterface)
                .limit(2L * Hello.MAX_ENDPOINTS)
                .toList();
    }

    Map<NodeId, List<HostLookup>> lookups() {
        synchronized (lookups) {
            return Map.copyOf(lookups);
        }
    }

    /** Takes the place of a dial, which may hold the very ports that it needs. */
    void punch(NodeId peer, InetSocketAddress address, Optional<NodeId> seenBy, int waitMillis, int retryMillis) {
        if (mayDialDirectly(peer, address) && mayBegin(peer)) {
            int fromPort = seenBy.flatMap(table::localPort).orElseGet(sockets::listeningPort);
            Punch punch = new Punch(peer, address, fromPort, node.self().compareTo(peer) > 0, this, sockets.executor());
            Optional.ofNullable(attempts.put(peer, punch)).ifPresent(Attempt::cancel);
            punch.begin(waitMillis, retryMillis);
        }
    }

    CompletableFuture<Boolean> check(NodeId peer, String endpoint) {
        CompletableFuture<Boolean> proven = new CompletableFuture<>();
        Opening opening = Opening.check(peer, end -> proven.complete(end == LinkEnd.UNUSED));
        Endpoints.parse(endpoint, false)
                .filter(address -> mayDialDirectly(peer, address))
                .flatMap(address -> connect(address, LinkSockets.ANY_PORT, opening))
                .ifPresentOrElse(
                        connecting -> connecting.addListener(connected -> {
                            if (!connected.isSuccess()) {
                                proven.complete(false);
                            }
                        }),
                        () -> proven.complete(false));
        return proven;
    }

    void expect(Set<NodeId> nodes) {
        members = Set.copyOf(nodes);
    }

    /** Returns whether a direct connection that has reached this node by chance is worth keeping. */
    boolean wantsLinkWith(NodeId peer) {
        return members.contains(peer) && !table.has(peer) && mayDialDirectly(peer);
    }

    void useDetours(Detour.Source source) {
        detours.add(source);
    }

    /** Every connection to a peer's own address begins behind this question, whichever layer wants it. */
    private boolean mayDialDirectly(NodeId peer) {
        return !node.settings().hidden() && detours.stream().noneMatch(source -> source.isOnlyWayTo(peer));
    }

    private boolean mayDialDirectly(NodeId peer, InetSocketAddress address) {
        return mayDialDirectly(peer) && node.settings().dialFilter().allows(address);
    }

    private boolean mayBegin(NodeId peer) {
        if (table.isClosed() || peer.equals(node.self()) || table.has(peer)) {
            return false;
        }
        if (table.isSuspended()) {
            report(peer, LinkEnd.TRAFFIC_LIMIT);
            return false;
        }
        boolean banned = node.admission().isBanned(peer);
        if (banned || attempts.size() >= node.limits().maxDials()) {
            report(peer, banned ? LinkEnd.BANNED : LinkEnd.TOO_MANY_DIALS);
            return false;
        }
        return true;
    }

    /** The other half of a punch may arrive at the listener, and must find this end in the same role. */
    Opening openingFrom(InetAddress address) {
        for (Attempt attempt : attempts.values()) {
            if (attempt instanceof Punch punch && punch.isWith(address)) {
                return punch.opening();
            }
        }
        return Opening.ACCEPTED;
    }

    long nextSequence() {
        return sequence.incrementAndGet();
    }

    int listeningPort() {
        return sockets.listeningPort();
    }

    /** Empty where there is no room for it, and then the opening has heard why. */
    Optional<ChannelFuture> connect(InetSocketAddress address, int fromPort, Opening opening) {
        String refusal = table.refusal().orElseGet(() -> node.admission().admitOutbound(address.getAddress()));
        if (!refusal.isEmpty()) {
            opening.failed().accept(LinkEnd.ofCode(refusal));
            return Optional.empty();
        }
        return Optional.of(sockets.connect(
                address,
                fromPort,
                channel ->
                        sockets.assemble(channel, address.getAddress(), new LinkHandler(node, table, this, opening))));
    }

    /** Ends in a link, or the opening hears why not. */
    void connect(Detour detour, Opening opening) {
        String refusal = table.refusal().orElseGet(() -> node.admission().admitCarried(false));
        if (!refusal.isEmpty()) {
            opening.failed().accept(LinkEnd.ofCode(refusal));
            return;
        }
        sockets.connect(
                detour,
                channel -> sockets.assemble(
                        channel,
                        node.admission()::releaseCarried,
                        new LinkHandler(node, table, this, opening.over(detour.carrier()))),
                reason -> {
                    node.admission().releaseCarried();
                    opening.failed().accept(reason);
                });
    }

    void failed(NodeId peer, Attempt attempt, LinkEnd reason) {
        if (attempts.remove(peer, attempt) && !table.has(peer)) {
            report(peer, reason);
        }
    }

    private void report(NodeId peer, LinkEnd reason) {
        failures.put(peer, reason);
        node.listener().dialFailed(peer, reason);
    }

    /** The peer has said HELLO, whoever dialled. */
    void reached(NodeId peer) {
        failures.remove(peer);
        lookups.remove(peer);
        Optional<Attempt> attempt = Optional.ofNullable(attempts.remove(peer));
        attempt.ifPresent(Attempt::cancel);
        if (attempt.orElse(null) instanceof Punch) {
            punched.add(peer);
        } else if (attempt.isPresent()) {
            punched.remove(peer);
        }
    }

    /**
     * Returns whether a plain dial may leave from the listening port. Between two routers it could meet the peer's own dial as a second
     * client of TLS, and that failed connection would block the pair of ports that the next punch needs.
     */
    boolean dialsFromListener(NodeId peer) {
        return !punched.contains(peer);
    }

    /** What was begun in the network before leads nowhere. */
    void cancelAll() {
        attempts.forEach((peer, attempt) -> {
            attempt.cancel();
            failed(peer, attempt, LinkEnd.ADDRESS_LOST);
        });
    }

    boolean isDialling(NodeId peer) {
        Attempt attempt = attempts.get(peer);
        return attempt != null && !(attempt instanceof Dial dial && dial.isRedial());
    }

    /** A ban that has ended no longer explains why there is no link. */
    Optional<LinkEnd> lastFailure(NodeId peer) {
        return Optional.ofNullable(failures.get(peer))
                .filter(reason -> reason != LinkEnd.BANNED || node.admission().isBanned(peer));
    }

    List<NodeId> failedWith(LinkEnd reason) {
        synchronized (failures) {
            return failures.entrySet().stream()
                    .filter(it -> it.getValue() == reason)
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }
}
