package org.nonos.mesh.gateway.service.link;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/** The dials under way, one for each peer at most. */
final class LinkDialer {
    private final LinkNode node;
    private final LinkSockets sockets;
    private final LinkTable table;
    private final Map<NodeId, Dial> dials = new ConcurrentHashMap<>();
    private final AtomicLong sequence;

    LinkDialer(LinkNode node, LinkSockets sockets, LinkTable table) {
        this.node = node;
        this.sockets = sockets;
        this.table = table;
        this.sequence = new AtomicLong(Math.max(0, node.now()));
    }

    void dial(NodeId peer, Collection<String> targets) {
        if (table.isClosed() || peer.equals(node.self()) || table.has(peer)) {
            return;
        }
        if (node.admission().isBanned(peer)) {
            node.listener().dialFailed(peer, LinkEnd.BANNED);
            return;
        }
        if (dials.size() >= node.limits().maxDials()) {
            node.listener().dialFailed(peer, LinkEnd.TOO_MANY_DIALS);
            return;
        }
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (String target : targets.stream().limit(8).toList()) {
            Endpoints.parse(target, node.settings().lookUpNames()).ifPresent(addresses::add);
        }
        Dial dial = new Dial(peer, addresses);
        if (dials.putIfAbsent(peer, dial) == null) {
            sockets.executor().execute(dial::tryNext);
        }
    }

    /** A connection that was meant for the peer ended before its HELLO: the next endpoint is tried. */
    void attemptFailed(NodeId peer, LinkEnd reason) {
        Dial dial = dials.get(peer);
        if (dial != null) {
            dial.failed(reason);
        }
    }

    /** The peer has said HELLO, whoever dialled. */
    void reached(NodeId peer) {
        dials.remove(peer);
    }

    /** One attempt after the other at the peer's endpoints. */
    private final class Dial {

        private final NodeId peer;
        private final List<InetSocketAddress> addresses;
        private int next;
        private LinkEnd lastReason = LinkEnd.NO_USABLE_ENDPOINT;

        Dial(NodeId peer, List<InetSocketAddress> addresses) {
            this.peer = peer;
            this.addresses = addresses;
        }

        void tryNext() {
            if (table.isClosed() || next >= addresses.size()) {
                dials.remove(peer);
                if (!table.has(peer)) {
                    node.listener().dialFailed(peer, lastReason);
                }
                return;
            }
            InetSocketAddress address = addresses.get(next++);
            String refusal = node.admission().admitOutbound(address.getAddress());
            if (!refusal.isEmpty()) {
                failed(LinkEnd.ofCode(refusal));
                return;
            }
            sockets.connect(address, channel -> sockets.assemble(channel, address.getAddress(), handler()))
                    .addListener(done -> {
                        if (!done.isSuccess()) {
                            failed(LinkEnd.UNREACHABLE);
                        }
                    });
        }

        private LinkHandler handler() {
            return new LinkHandler(node, table, LinkDialer.this, peer, sequence.incrementAndGet());
        }

        void failed(LinkEnd reason) {
            lastReason = reason;
            sockets.executor().execute(this::tryNext);
        }
    }
}
