package org.nonos.mesh.ctl.command.capsule;

import java.util.Optional;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.LoneNode;
import org.nonos.mesh.ctl.view.ReleaseText;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.rollout.follow.LabelName;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells a publisher how her label stands after {@code capsule publish --as}.
 *
 * @param move is empty if the node keeps no history
 * @param zone is empty if the token may not read the zone
 */
record LabelOutcome(
        LabelName name,
        Optional<LabelMoveJson> move,
        Optional<ZoneJson> zone,
        boolean zoneCreated,
        boolean undelivered,
        boolean incomplete,
        long lastsUntilMillis,
        Optional<String> patchProblem) {
    ObjectNode addTo(ObjectNode json) {
        json.put("label", name.text());
        zone.ifPresent(it -> json.put("link", it.link()));
        move.ifPresent(it -> json.put("revision", it.revision().revision())
                .put("changed", it.changed())
                .put("pruned", it.pruned())
                .putPOJO("cost", it.revision().cost()));
        patchProblem.ifPresent(it -> json.put("patchProblem", it));
        return json.put("zoneCreated", zoneCreated)
                .put("undelivered", undelivered)
                .put("lastsUntilMillis", lastsUntilMillis);
    }

    /** Says how others follow the label, and fails if they cannot see it yet. */
    void report(NodeClient client) {
        String zoneName = name.zone().text();
        System.err.println(name.text()
                + (move.map(LabelMoveJson::changed).orElse(true)
                        ? " now names this capsule"
                        : " already names this release, so the label does not move")
                + zone.map(it -> "; followers need the zone's link:\n  mesh name add " + zoneName + " '" + it.link()
                                + "'")
                        .orElse(""));
        if (zoneCreated) {
            System.err.println(ZoneText.created(zoneName));
        }
        move.flatMap(ReleaseText::failedBefore).ifPresent(System.err::println);
        move.flatMap(ReleaseText::cost).ifPresent(System.err::println);
        patchProblem.flatMap(ReleaseText::patchProblem).ifPresent(System.err::println);
        move.flatMap(ReleaseText::newLabel).ifPresent(System.err::println);
        move.flatMap(ReleaseText::pruned).ifPresent(System.err::println);
        zone.flatMap(ZoneText::lifetimeWithoutOwner).ifPresent(System.err::println);
        zone.ifPresent(it -> ZoneText.printWarnings(it, System.err));
        // A publish token may read neither the zone nor the node's status.
        if (incomplete
                || (undelivered && !(zone.isPresent() && LoneNode.warnIfAlone(client, lastsUntilMillis, System.err)))) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the capsule and the label are stored here, but "
                            + (undelivered ? "no other node has the label yet" : "the change is not complete")
                            + "; the node keeps trying while it runs, so you need not publish again, and mesh zone show "
                            + zoneName + " shows no warning once it has succeeded");
        }
    }
}
