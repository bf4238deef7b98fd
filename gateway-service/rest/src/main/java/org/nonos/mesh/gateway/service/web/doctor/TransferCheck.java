package org.nonos.mesh.gateway.service.web.doctor;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.admin.capsule.LegJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.protocol.text.Plurals;

/** How fast a fetch goes, and the first thing that is seen to hold it back. */
final class TransferCheck {

    private TransferCheck() {}

    static CheckJson of(TransferJson fetch, boolean capped, PeerSpeeds speeds, long nowMillis) {
        CheckJson cause = cause(fetch, capped, speeds);
        long perSecond = 1_000 * fetch.doneBytes() / Math.max(1, nowMillis - fetch.startedAtMillis());
        return check(
                "Capsule " + fetch.capsuleId().substring(0, 12) + " is downloading at " + DiskRoom.text(perSecond)
                        + "/s. " + cause.sentence(),
                cause.remedy());
    }

    private static CheckJson cause(TransferJson fetch, boolean capped, PeerSpeeds speeds) {
        List<LegJson> open = fetch.legs().stream()
                .filter(leg ->
                        leg.knownState() == LegJson.State.OPEN && !leg.path().isEmpty())
                .toList();

        if (fetch.checkedBytes() > 0) {
            return check(
                    "The node is checking data that it has already stored.", "Wait. The fetch then goes on by itself.");
        }
        if (capped) {
            return check("This node's bandwidth cap limits the speed.", "Raise mesh.gateway.bandwidth-cap-bytes.");
        }
        if (open.isEmpty()) {
            return check(
                    "No circuit has reached a node that holds the capsule yet.",
                    "Wait. If the fetch fails, the nodes that hold the capsule are offline, or this node has"
                            + " too few connections.");
        }
        Optional<CheckJson> slow = open.stream()
                .flatMap(leg -> leg.path().stream())
                .flatMap(hop -> speeds.slowness(hop).stream())
                .findFirst()
                .map(sentence -> check(sentence, PeerSpeeds.SLOW_RELAY_REMEDY))
                .or(() -> speeds.ownSlowness()
                        .map(sentence -> check(sentence, "Pause other traffic, or move nearer to the router.")));
        if (slow.isPresent()) {
            return slow.get();
        }
        if (fetch.legs().stream().anyMatch(leg -> Set.of("lost", "lied").contains(leg.state()))) {
            return check(
                    "Some circuits failed or delivered corrupt data, and are being replaced.",
                    "Fetch with --profile fast, which does not wait for a failing circuit.");
        }
        if (fetch.direct()) {
            return check(
                    "The fetch is direct, so its sources and the lines to them limit the speed. Relays carry only the data of sources that this node cannot connect to.",
                    "");
        }
        if (open.size() < fetch.legsWanted()) {
            return check(
                    "Only " + open.size() + " of " + fetch.legsWanted() + " circuits "
                            + Plurals.form(open.size(), "is", "are") + " open.",
                    "Connect to more peers to get more paths. Run mesh peers to see the current ones.");
        }
        return open.stream().map(LegJson::holder).distinct().count() == 1
                ? check(
                        "All data comes from one holder, so that node and the relays limit the speed.",
                        "Each node that fetches the capsule becomes another holder.")
                : check(
                        "Nothing on this node limits the speed. It depends on the relays and on the nodes that"
                                + " hold the capsule.",
                        "");
    }

    private static CheckJson check(String sentence, String remedy) {
        return new CheckJson("transfer", sentence, remedy);
    }
}
