package org.nonos.mesh.routing.service;

import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.routing.RoutingFacts;
import org.nonos.mesh.routing.path.BlockingGuards.Blocker;
import org.nonos.mesh.routing.path.PathChooser;

/** What the operator should know of routing, by the facts. */
final class RoutingFindings {

    private static final int BUILDS_TO_JUDGE = 6;
    private static final int GUARD_NOTICE_PERCENT = 70;

    static final Finding OVERLOADED = Finding.warning(
            "ROUTING-OVERLOADED",
            "Messages arrived faster than routing could process them, and some were dropped.",
            "If this continues, give the node more processor time or lower"
                    + " mesh.routing.limits.creates-per-second.");

    static final Finding UNSIGNED = Finding.warning(
            "ROUTING-UNSIGNED",
            "The gateway did not sign the list of this node's connections, so other nodes may be"
                    + " unable to use it as a relay.",
            "Check the gateway's log. Routing retries automatically.");

    private RoutingFindings() {}

    static void update(Findings findings, RoutingFacts facts) {
        findings.when(
                !facts.lineUp(),
                Finding.critical(
                        "ROUTING-GATEWAY-AWAY",
                        "Routing is not connected to the gateway, so circuits can be neither built nor relayed.",
                        "Start the gateway service. Routing reconnects automatically."));
        findings.when(
                facts.lineUp() && !facts.onionKeyReady(),
                Finding.warning(
                        "ROUTING-NO-ONION-KEY",
                        "Routing has not yet received its onion key from the gateway, so this node cannot act as a relay.",
                        "Wait a moment. If this continues, check the gateway's log for errors about keys."));
        findings.when(
                facts.lineUp() && facts.links() == 0,
                Finding.warning(
                        "ROUTING-NO-LINKS",
                        "No peer is connected, so this node cannot build circuits.",
                        "Start another node on this network, or join one with an invitation (mesh join)."));
        boolean small = facts.nodesKnown() <= PathChooser.FEW_NODES;
        String known = Plurals.count(facts.nodesKnown(), "node is known", "nodes are known");
        findings.when(
                facts.links() > 0 && (small || facts.reduced()),
                Finding.warning(
                        "ROUTING-REDUCED-ANONYMITY",
                        "Reduced anonymity: " + known
                                + ", and circuits protect you less than they would with three relays in different networks.",
                        "This improves as nodes from more networks join. Until then, assume that a relay can"
                                + " tell which requests are yours."));
        findings.when(
                !facts.heldBack().isEmpty(),
                Finding.warning(
                        "ROUTING-NO-FULL-PATH",
                        "Some work is waiting. " + facts.heldBack(),
                        "Bring the missing nodes back, and the work goes on by itself. On a shorter path, other nodes can tell which requests are yours."));
        int worst = facts.guards().worstCompletionPercent();
        findings.when(
                worst < GUARD_NOTICE_PERCENT,
                Finding.warning(
                        "ROUTING-GUARD-FAILS",
                        "Only " + worst + " of 100 circuits " + Plurals.form(worst, "succeeds", "succeed")
                                + " through one of this node's entry relays (guards).",
                        "The relay may be overloaded, or it may be trying to influence which circuits you use."
                                + " When fewer than half of its circuits succeed, the node automatically prefers its other"
                                + " entry relays."));
        List<Blocker> blockers = facts.guards().blockers();
        findings.when(
                !blockers.isEmpty(),
                Finding.warning(
                        "ROUTING-GUARD-BLOCKS",
                        "This node seems to be blocked by " + blockers.size() + " of its entry relays (guards): "
                                + blockers.stream()
                                        .map(RoutingFindings::describe)
                                        .collect(Collectors.joining("; "))
                                + ".",
                        "The node now uses its other guards, and tries these again within ten minutes. If you run such a"
                                + " relay, check its load, its firewall and mesh peers bans."));
        findings.when(
                facts.recentBuilds() >= BUILDS_TO_JUDGE && 2 * facts.recentFailures() >= facts.recentBuilds(),
                Finding.warning(
                        "ROUTING-BUILDS-FAIL",
                        facts.recentFailures() + " of the last " + Plurals.count(facts.recentBuilds(), "circuit")
                                + " failed.",
                        "Peers may be overloaded or offline. The metric mesh_routing_build_failures_total counts"
                                + " the failures by reason."));
    }

    private static String describe(Blocker blocker) {
        return blocker.guard().shortName()
                + switch (blocker.symptom()) {
                    case REFUSES_LINK -> " does not accept this node's connection, although other nodes reach it";
                    case IGNORES_REQUESTS -> " stays connected, but has not answered a request for a circuit";
                    case DROPS_CIRCUITS -> " drops circuits to nodes that other guards reach";
                };
    }
}
