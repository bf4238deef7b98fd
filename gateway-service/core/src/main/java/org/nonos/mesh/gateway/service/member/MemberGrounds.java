package org.nonos.mesh.gateway.service.member;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.member.Ground;
import org.nonos.mesh.gateway.member.InvitationTable;
import org.nonos.mesh.gateway.realm.Member;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.protocol.identity.NodeId;

/** Collects the members from the tables that make a node one. */
record MemberGrounds(NodeId self, RealmService realm, PeerNames names, InvitationTable invitations, BanStore bans) {

    Map<NodeId, Set<Ground>> current() {
        Map<NodeId, Set<Ground>> all = new HashMap<>();
        // A linked peer without a key report is the temporary node of a command.
        add(
                all,
                Ground.CLOSED_MESH,
                realm.view().admitted().stream()
                        .filter(it -> it.reportedAtMillis().isPresent())
                        .map(Member::node));
        add(all, Ground.NAMED, names.all().keySet().stream());
        add(all, Ground.INVITATION, invitations.inviters().stream());
        add(all, Ground.INVITED, invitations.invited().stream());
        add(all, Ground.BAN, bans.all().stream());
        all.remove(self);
        return all;
    }

    private static void add(Map<NodeId, Set<Ground>> all, Ground ground, Stream<NodeId> nodes) {
        nodes.forEach(node ->
                all.computeIfAbsent(node, _ -> EnumSet.noneOf(Ground.class)).add(ground));
    }
}
