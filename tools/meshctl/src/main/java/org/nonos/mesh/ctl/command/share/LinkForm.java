package org.nonos.mesh.ctl.command.share;

import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.protocol.discovery.Reach;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Which form of a zone's link is printed. */
final class LinkForm {

    @Option(
            names = "--invite",
            description =
                    "without a mirror: lead strangers through this node's peers, or to this node, which reveals it")
    boolean invite;

    @Option(
            names = "--bare",
            description = "name no address in the link, which then works only within this node's mesh")
    boolean bare;

    void check() {
        if (invite && bare) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--invite adds addresses and --bare leaves them out; give one of the two");
        }
    }

    Answer<ZoneJson> apply(NodeClient client, Answer<ZoneJson> zone) {
        check();
        if (bare && !zone.value().bareLink().isEmpty()) {
            return Answer.read(
                    ((ObjectNode) zone.json())
                            .put("link", zone.value().bareLink())
                            .put("reach", Reach.MESH.id()),
                    ZoneJson.class);
        }
        return invite ? client.exchange(ZoneApi.invite(zone.value().zoneId())) : zone;
    }
}
