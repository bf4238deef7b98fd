package org.nonos.mesh.gateway.service.member;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.member.Presence;
import org.nonos.mesh.gateway.member.PresenceTable;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;

/** Words what the operator should know about the members. */
final class MemberFindings {
    private static final int MAX_NAMES = 8;

    private MemberFindings() {}

    static void refresh(
            Findings findings, List<PresenceTable.Listed> members, Map<NodeId, String> names, long ownCycleSeconds) {
        List<PresenceTable.Listed> missing =
                members.stream().filter(PresenceTable.Listed::overdue).toList();
        findings.when(
                !missing.isEmpty(),
                Finding.warning(
                        "GATEWAY-MEMBERS-MISSING",
                        Plurals.count(missing.size(), "member is", "members are") + " missing: "
                                + namesOf(missing, names) + ".",
                        "Run mesh peers members to see since when and why. If a member is gone for good, run mesh peers retire with its name."));
        List<PresenceTable.Listed> differing =
                members.stream().filter(PresenceTable.Listed::rootsDiffer).toList();
        findings.when(
                !differing.isEmpty(),
                Finding.warning(
                        "GATEWAY-MEMBERS-DIFFER",
                        "The manifests or receipts of these linked members have differed from this node's for over two minutes: "
                                + namesOf(differing, names) + ".",
                        "Wait if a node is still catching up. Otherwise run mesh status on both nodes, and check their state layers, clocks and disks."));
        List<PresenceTable.Listed> otherCycle = members.stream()
                .filter(it -> it.row().presence() == Presence.LINKED
                        && it.cycleSeconds() != 0
                        && it.cycleSeconds() != ownCycleSeconds)
                .toList();
        findings.when(
                !otherCycle.isEmpty(),
                Finding.warning(
                        "GATEWAY-MEMBERS-OTHER-CYCLE",
                        "This node's proof cycle lasts " + ownCycleSeconds
                                + " s. It exchanges no capsules or receipts with these members, whose cycle has another length: "
                                + namesOf(otherCycle, names) + ".",
                        "Give all nodes the same mesh.cycle-seconds, and restart those that you have changed."));
    }

    private static String namesOf(List<PresenceTable.Listed> members, Map<NodeId, String> names) {
        return members.stream()
                        .limit(MAX_NAMES)
                        .map(it -> nameOf(it.row().node(), names))
                        .collect(Collectors.joining(", "))
                + (members.size() > MAX_NAMES ? " and " + (members.size() - MAX_NAMES) + " more" : "");
    }

    static String nameOf(NodeId node, Map<NodeId, String> names) {
        return names.getOrDefault(node, node.shortName());
    }
}
