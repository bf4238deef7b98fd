package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Streams of different isolation never share a circuit.
 *
 * @param leg further legs of one scope take other relays where they can
 * @param direct the mirrors with which chunks are exchanged without relays, by the user's choice
 * @param vanguards names the set of lasting second hops; empty where each circuit draws its own
 * @param secrecy tells routing whether the work names this node anyway
 */
public record Isolation(String scope, int leg, Set<NodeId> direct, String vanguards, Secrecy secrecy) {
    /** For what a mirror or directory does anyway under its own name. */
    public static final Isolation PUBLIC = new Isolation("public", 0, Set.of(), "", Secrecy.NAMED);

    /** For one role's work on one zone, or with one ticket. */
    public static Isolation of(String role, Bytes32 subject) {
        return new Isolation(role + "/" + subject.hex(), 0, Set.of(), "", Secrecy.ANONYMOUS);
    }

    /** Isolates one role of a follow. A listed follow names its node anyway, and shares no circuit with a hidden one. */
    public static Isolation ofFollow(String role, Bytes32 zone, boolean listed) {
        return listed
                ? new Isolation("listed-" + role + "/" + zone.hex(), 0, Set.of(), "", Secrecy.NAMED)
                : of(role, zone);
    }

    /** For requests that show a ticket and name no zone. */
    public static Isolation ofTicket(NodeId mirror) {
        return of("ticket", mirror.key()).withVanguards();
    }

    /** For work that recurs: with a new second hop each time, a relay of the destination's would soon see the guard. */
    public Isolation withVanguards() {
        return withVanguardsOf(this);
    }

    public Isolation withVanguardsOf(Isolation other) {
        return new Isolation(scope, leg, direct, other.scope, secrecy);
    }

    public Isolation withLeg(int number) {
        return new Isolation(scope, number, direct, vanguards, secrecy);
    }

    public Isolation directTo(Set<NodeId> mirrors) {
        return new Isolation(scope, leg, Set.copyOf(mirrors), vanguards, secrecy);
    }

    /** What shared circuits are told apart by. */
    public String token() {
        return "zone/" + scope + "/" + leg;
    }

    @Override
    public String toString() {
        return "Isolation[]";
    }
}
