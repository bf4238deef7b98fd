package org.nonos.mesh.discovery;

import org.nonos.mesh.discovery.DiscoveryEffect.Accepted;
import org.nonos.mesh.discovery.DiscoveryEffect.Invited;
import org.nonos.mesh.discovery.DiscoveryEffect.Refused;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.wire.Decoded;

/** A text that one operator gives to another. */
final class InvitationChannel implements DiscoveryChannel {

    static final Channel NAME = new Channel("invitation");
    static final long LIFETIME_MILLIS = 7 * 86_400_000L;
    static final long INVITED_KEEP_MILLIS = 600_000;

    /** Being signed at a time; the gateway signs in a millisecond, or is in trouble. */
    static final int MAX_IN_THE_WORKS = 64;

    private final SelfStatement self;
    private final Contacts contacts;
    private final ReachabilityVotes votes;
    private boolean attached;
    private int inTheWorks;

    InvitationChannel(SelfStatement self, Contacts contacts, ReachabilityVotes votes) {
        this.self = self;
        this.contacts = contacts;
        this.votes = votes;
    }

    @Override
    public void begin(Clocks now, Effects<DiscoveryEffect> out) {
        attached = true;
    }

    @Override
    public void take(DiscoveryInput input, Clocks now, Effects<DiscoveryEffect> out) {
        switch (input) {
            case DiscoveryInput.Detached it -> attached = false;
            case DiscoveryInput.Invite(var ask) -> invite(ask, now, out);
            case DiscoveryInput.InvitationSigned(var ask, String uri) -> {
                inTheWorks--;
                out.add(new Invited(ask, Decoded.ok(uri)));
            }
            case DiscoveryInput.InvitationUnsigned(var ask) -> {
                inTheWorks--;
                out.add(new Invited(ask, unsigned()));
            }
            case DiscoveryInput.AcceptInvitation(String uri, var ask) ->
                out.add(new Accepted(ask, accept(uri, now, out)));
            default -> {
                // Another channel's.
            }
        }
    }

    private void invite(Ask<Decoded<String>> ask, Clocks now, Effects<DiscoveryEffect> out) {
        NodeFacts reachable = attached ? self.reachableFromAfar(votes.hosts(), votes.dialledHosts()) : null;
        if (reachable == null) {
            out.add(new Invited(ask, gatewayAway()));
        } else if (reachable.endpoints().isEmpty()) {
            out.add(new Invited(
                    ask,
                    Decoded.refused(
                            "no-address",
                            "This node does not know an address at which others reach it; set"
                                    + " mesh.discovery.advertised-endpoints to the host:port at which it accepts peers. With"
                                    + " an overlay, wait until mesh overlay says that it is reachable.")));
        } else if (inTheWorks >= MAX_IN_THE_WORKS) {
            out.add(new Invited(ask, unsigned()));
        } else {
            inTheWorks++;
            long expiresAtMillis = Math.max(0, now.wallMillis()) + LIFETIME_MILLIS;
            self.invite(ask, reachable, now.wallMillis(), expiresAtMillis, out);
        }
    }

    private static <T> Decoded<T> gatewayAway() {
        return Decoded.refused("gateway-away", "The gateway does not answer; try again once it is up.");
    }

    private static <T> Decoded<T> unsigned() {
        return Decoded.refused("gateway-away", "The gateway could not sign the invitation; try again once it is up.");
    }

    private Decoded<NodeView> accept(String uri, Clocks now, Effects<DiscoveryEffect> out) {
        if (!attached) {
            return gatewayAway();
        }
        return switch (Invitation.parse(uri).then(it -> usable(it, now.wallMillis()))) {
            case Decoded.Ok<Invitation>(Invitation invitation) -> invitedBy(invitation.record(), now, out);
            case Decoded.Refused<Invitation>(String code, String detail) -> {
                out.add(new Refused(code));
                yield Decoded.refused(code, "The invitation is not usable: " + detail + ".");
            }
        };
    }

    private Decoded<Invitation> usable(Invitation invitation, long wallMillis) {
        NodeRecord record = invitation.record();
        if (record.facts().realmTag() != self.realmTag()) {
            return Decoded.refused(
                    "wrong-realm",
                    "it is for another realm; mesh.realm must be the inviter's (if its mesh status shows quotes in the name, put straight quotes around them)");
        }
        if (invitation.expiresAtMillis() <= wallMillis) {
            return Decoded.refused("expired", "it has expired; ask for a new one");
        }
        if (record.facts().endpoints().isEmpty()) {
            return Decoded.refused("bad-endpoint", "it names no address");
        }
        return self.isSelf(record.nodeId())
                ? Decoded.refused("own-invitation", "it is this node's own invitation; use it on the other node")
                : Decoded.ok(invitation);
    }

    private Decoded<NodeView> invitedBy(NodeRecord record, Clocks now, Effects<DiscoveryEffect> out) {
        KnownNode node = contacts.get(record.nodeId());
        if (node == null) {
            node = new KnownNode(record.nodeId(), NAME, null, "invitation");
            node.accept(record, now.wallMillis());
            if (!contacts.admit(node, now, out)) {
                return Decoded.refused(
                        "table-full", "The record table is full; raise mesh.discovery.limits.max-records.");
            }
        } else {
            record.facts().endpoints().forEach(node::hint);
        }
        node.keepUntil(now.wallMillis() + INVITED_KEEP_MILLIS);
        contacts.wanted(node, record, now, out);
        return Decoded.ok(node.view());
    }
}
