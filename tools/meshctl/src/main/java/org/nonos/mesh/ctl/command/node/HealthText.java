package org.nonos.mesh.ctl.command.node;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.HealthJson;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.protocol.text.Plurals;

/** Says whether a node is well, and what its operator should do. */
final class HealthText {

    private static final List<String> RISING_SEVERITY = List.of("INFO", "WARNING", "CRITICAL");

    /** Every new node has these warnings until its mesh has grown. They describe the mesh, and no fault of the node. */
    private static final Set<String> SMALL_MESH =
            Set.of("DISCOVERY-NO-PEERS", "ROUTING-NO-LINKS", "ROUTING-REDUCED-ANONYMITY");

    private HealthText() {}

    /** Returns the findings with the most severe first. Layers that share a disk have the same finding, which is listed once. */
    static List<FindingJson> findings(StatusJson status) {
        return status.layers().stream()
                .flatMap(layer -> layer.findings().stream())
                .distinct()
                .sorted(Comparator.comparingInt(finding -> -RISING_SEVERITY.indexOf(finding.severity())))
                .toList();
    }

    static boolean isNote(FindingJson finding) {
        return finding.severity().equals("INFO");
    }

    static String line(FindingJson finding) {
        return finding.severity() + " " + finding.code() + ": " + finding.sentence() + " " + finding.remedy();
    }

    static String headline(StatusJson status) {
        HealthJson health = HealthJson.of(status.layers());
        if (!health.healthy()) {
            return "The node is not healthy. "
                    + Plurals.form(health.failing().size(), "This part fails: ", "These parts fail: ")
                    + String.join(", ", health.failing()) + ".";
        }
        List<FindingJson> warnings =
                findings(status).stream().filter(finding -> !isNote(finding)).toList();
        if (warnings.stream().anyMatch(finding -> !SMALL_MESH.contains(finding.code()))) {
            return "The node works, but " + Plurals.count(warnings.size(), "thing needs", "things need")
                    + " attention.";
        }
        if (status.links() == 0) {
            return "The node is healthy, but it is not connected to any other node. Ask for an invitation and run mesh join.";
        }
        return warnings.isEmpty()
                ? "The node is healthy. There is nothing to do."
                : "The node is healthy, but anonymity is reduced until it knows more nodes in other networks.";
    }
}
