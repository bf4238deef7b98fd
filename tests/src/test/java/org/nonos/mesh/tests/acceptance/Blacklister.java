package org.nonos.mesh.tests.acceptance;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.LinkListener;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.springframework.beans.DirectFieldAccessor;

/** Makes a real node block one victim, while it serves everybody else. It sits between the node's links and its forwarding plane. */
final class Blacklister implements LinkListener, AutoCloseable {

    enum Method {
        /** The node refuses the victim's connections. */
        BAN,
        /** The node stays connected, and drops the victim's requests for circuits. */
        DROP_HANDSHAKES,
        /** The node answers as the first hop and then drops everything, so that the next relay looks dead. */
        DROP_EXTENSIONS,
        /** The node lets circuits be built, and drops what they carry. */
        DROP_DATA
    }

    /** A circuit of three hops is complete after this many cells through its first hop. */
    private static final int EXTENSIONS = 2;

    private final TestNode node;
    private final String victim;
    private final Method method;
    private final ForwardingLoop plane;
    private final List<LinkListener> listeners;
    private final Map<Long, Integer> cellsOfNewCircuits = new ConcurrentHashMap<>();

    @SuppressWarnings("unchecked")
    Blacklister(TestNode node, String victim, Method method) {
        this.node = node;
        this.victim = victim;
        this.method = method;
        plane = ((InProcessNode) node).bean("gatewayForwarding", ForwardingLoop.class);
        LinkFanout fanout = ((InProcessNode) node).bean("gatewayLinkFanout", LinkFanout.class);
        listeners = (List<LinkListener>) new DirectFieldAccessor(fanout).getPropertyValue("listeners");
        listeners.set(listeners.indexOf(plane), this);
        if (method == Method.BAN) {
            node.client().send(PeerApi.ban(victim));
        }
    }

    @Override
    public void cells(Link link, List<byte[]> cells) {
        List<byte[]> passed = link.peer().onionAddress().text().equals(victim)
                ? cells.stream().filter(this::passes).toList()
                : cells;
        link.cellsTaken(cells.size() - passed.size());
        plane.cells(link, passed);
    }

    private boolean passes(byte[] cell) {
        CellCommand command = Cell.command(cell);
        if (command == CellCommand.CREATE) {
            cellsOfNewCircuits.put(Cell.circuitId(cell), 0);
            return method != Method.DROP_HANDSHAKES;
        }
        if (!command.isRelay()) {
            return true;
        }
        Integer count = cellsOfNewCircuits.computeIfPresent(Cell.circuitId(cell), (_, before) -> before + 1);
        return method == Method.DROP_DATA && count != null && count <= EXTENSIONS;
    }

    @Override
    public void linkUp(Link link) {
        plane.linkUp(link);
    }

    @Override
    public void linkDown(Link link, LinkEnd reason) {
        plane.linkDown(link, reason);
    }

    @Override
    public void writable(Link link) {
        plane.writable(link);
    }

    @Override
    public void close() {
        listeners.set(listeners.indexOf(this), plane);
        node.client().send(PeerApi.unban(victim));
    }
}
