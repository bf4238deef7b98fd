package org.nonos.mesh.gateway.service.link;

import java.net.InetAddress;
import java.util.Set;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.admission.CarrierBudget;
import org.nonos.mesh.gateway.admission.ConnectionTable;
import org.nonos.mesh.gateway.admission.PenaltyTable;
import org.nonos.mesh.gateway.admission.ReferralBudget;
import org.nonos.mesh.protocol.identity.NodeId;

/** The books of admission behind one lock: event loops and layers ask it, none of them per cell. */
public final class Admission {

    private final LongSupplier clock;
    private final ConnectionTable connections;
    private final PenaltyTable penalties;
    private final CarrierBudget carried;
    private final ReferralBudget referrals;
    private Set<NodeId> bannedByOperator = Set.of();

    public Admission(GatewayLimits limits, LongSupplier clock) {
        this.clock = clock;
        this.referrals = new ReferralBudget(limits);
        this.carried = new CarrierBudget(clock.getAsLong());
        this.connections = new ConnectionTable(limits, clock.getAsLong());
        this.penalties = new PenaltyTable(limits.penaltyLimit(), limits.banSeconds() * 1000L, limits.maxRemembered());
    }

    synchronized String admitInbound(InetAddress address) {
        return connections.admitInbound(address.getAddress(), clock.getAsLong());
    }

    synchronized boolean admitReferral(InetAddress address) {
        return connections.takeHandshake(clock.getAsLong()) && referrals.admit(address.getAddress(), clock.getAsLong());
    }

    synchronized void releaseReferral() {
        referrals.release();
    }

    synchronized String admitOutbound(InetAddress address) {
        return connections.admitOutbound(address.getAddress());
    }

    synchronized void release(InetAddress address) {
        connections.release(address.getAddress());
    }

    synchronized String admitCarried(boolean inbound) {
        return carried.admit(inbound, clock.getAsLong());
    }

    synchronized void releaseCarried() {
        carried.release();
    }

    /** True when the peer is now banned. */
    synchronized boolean penalise(NodeId peer, int weight) {
        return penalties.penalise(peer, weight, clock.getAsLong());
    }

    public synchronized boolean isBanned(NodeId peer) {
        return bannedByOperator.contains(peer) || penalties.isBanned(peer, clock.getAsLong());
    }

    synchronized void bannedByOperator(Set<NodeId> peers) {
        bannedByOperator = Set.copyOf(peers);
    }

    synchronized void forgive(NodeId peer) {
        penalties.forgive(peer);
    }

    public synchronized int penaltyOf(NodeId peer) {
        return penalties.weight(peer, clock.getAsLong());
    }

    /** Counts the peers that are banned by the operator or for misbehaviour, each once. */
    public synchronized int allBanned() {
        long now = clock.getAsLong();
        return penalties.banned(now)
                + (int) bannedByOperator.stream()
                        .filter(it -> !penalties.isBanned(it, now))
                        .count();
    }

    public synchronized int banned() {
        return penalties.banned(clock.getAsLong());
    }

    public synchronized int connections() {
        return connections.total();
    }
}
