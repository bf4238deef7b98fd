package org.nonos.mesh.gateway.service.link;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.Goodbye;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The established links, one for each peer. When two ends dial each other at once, {@code LinkClaim} decides alike at both
 * which link stays.
 */
final class LinkTable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkTable.class);

    private final LinkNode node;
    private final Map<NodeId, NettyLink> table = new ConcurrentHashMap<>();
    private final LongAdder pastReceived = new LongAdder();
    private final LongAdder pastSent = new LongAdder();
    private volatile boolean closed;
    private volatile boolean suspended;

    LinkTable(LinkNode node) {
        this.node = node;
    }

    /** False when a link that stands has the better claim. */
    boolean register(NettyLink candidate) {
        synchronized (table) {
            NettyLink standing = table.get(candidate.peer());
            if (closed
                    || suspended
                    || (standing != null
                            && standing.isUp()
                            && !candidate.claim().replaces(standing.claim()))) {
                candidate.markDown();
                return false;
            }
            if (standing != null) {
                table.remove(candidate.peer());
                remember(standing);
                standing.markDown();
                node.listener().linkDown(standing, LinkEnd.REPLACED);
                standing.close(LinkEnd.REPLACED);
            }
            table.put(candidate.peer(), candidate);
            LOG.debug("link to {} is up", candidate.peer());
            node.listener().linkUp(candidate);
            return true;
        }
    }

    void unregister(NettyLink link, LinkEnd reason) {
        synchronized (table) {
            link.markDown();
            if (table.remove(link.peer(), link)) {
                remember(link);
                LOG.debug("link to {} is down: {}", link.peer(), reason.code());
                node.listener().linkDown(link, reason);
            }
        }
    }

    private void remember(NettyLink link) {
        pastReceived.add(link.figures().bytesIn());
        pastSent.add(link.figures().bytesOut());
    }

    Optional<Link> find(NodeId peer) {
        return Optional.ofNullable(table.get(peer));
    }

    /** Of this end of the link with that peer. */
    Optional<Integer> localPort(NodeId peer) {
        return Optional.ofNullable(table.get(peer)).flatMap(NettyLink::localPort);
    }

    List<NettyLink> standing() {
        return List.copyOf(table.values());
    }

    List<Link> all() {
        return List.copyOf(table.values());
    }

    double bytesReceived() {
        return pastReceived.sum()
                + all().stream().mapToDouble(link -> link.figures().bytesIn()).sum();
    }

    double bytesSent() {
        return pastSent.sum()
                + all().stream().mapToDouble(link -> link.figures().bytesOut()).sum();
    }

    void snapshot(Consumer<List<Link>> first) {
        synchronized (table) {
            first.accept(all());
        }
    }

    void penalise(NodeId peer, String reason, int weight) {
        node.refused("penalty");
        if (weight > 0
                && node.admission()
                        .penalise(peer, Math.min(weight, node.limits().penaltyLimit()))) {
            LOG.info("peer {} is banned for {} s: {}", peer, node.limits().banSeconds(), reason);
            find(peer).ifPresent(link -> link.close(LinkEnd.BANNED));
        }
    }

    /** A link whose socket has closed stays in the table for a moment, and does not count. */
    boolean has(NodeId peer) {
        return find(peer).filter(Link::isUp).isPresent();
    }

    boolean isClosed() {
        return closed;
    }

    boolean isSuspended() {
        return suspended;
    }

    void suspend(boolean now) {
        synchronized (table) {
            suspended = now;
        }
        if (now) {
            table.values().forEach(link -> link.close(LinkEnd.TRAFFIC_LIMIT));
        }
    }

    /** Returns the code of the reason why no connection may be made at all, if there is such a reason. */
    Optional<String> refusal() {
        if (closed) {
            return Optional.of(LinkEnd.SHUTTING_DOWN.code());
        }
        return suspended ? Optional.of(LinkEnd.TRAFFIC_LIMIT.code()) : Optional.empty();
    }

    /** Says goodbye on all links, and takes no more. */
    void close(Goodbye told) {
        closed = true;
        table.values().forEach(link -> link.close(LinkEnd.SHUTTING_DOWN, told));
    }
}
