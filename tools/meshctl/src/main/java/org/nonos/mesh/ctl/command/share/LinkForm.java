package org.nonos.mesh.ctl.command.share;

import java.util.Objects;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.discovery.Reach;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Which form of a zone's link is printed. */
final class LinkForm {

    @Option(
            names = "--invite",
            description = "Let people outside your mesh use a link that has no mirror. This puts your peers'"
                    + " addresses, or your own, into the link. Your own address identifies you.")
    boolean invite;

    @Option(
            names = "--bare",
            description = "Put no network address into the link. The link then works only within this node's mesh.")
    boolean bare;

    @Option(
            names = "--web",
            description = "Make the link open in a browser too, through a mirror. Whoever controls the mirror's"
                    + " web address can steal the link's key.")
    boolean web;

    @Option(names = "--no-web", description = "Stop serving the link to browsers.")
    boolean noWeb;

    void check() {
        if (web && (bare || noWeb)) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--web puts a mirror's web address into the link; leave out --bare and --no-web");
        }
        if (invite && bare) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--invite adds addresses and --bare leaves them out; give one of the two");
        }
    }

    /** Before anything is stored. */
    void requireWebMirror(NodeClient client, ShareOptions options) {
        if (web && Objects.equals(options.copies(), 0)) {
            throw new CtlFailure(ExitCode.USAGE, "--web needs a copy on a mirror; leave out --copies 0");
        }
        if (web) {
            client.send(MirrorApi.findWeb());
        }
    }

    private Answer<ZoneJson> switchWeb(NodeClient client, ZoneJson zone) {
        if (noWeb) {
            client.send(ZoneApi.disableWeb(zone.zoneId()));
            return client.exchange(ZoneApi.show(zone.zoneId()));
        }
        try {
            return client.exchange(ZoneApi.enableWeb(zone.zoneId()));
        } catch (CtlFailure e) {
            ZoneText.printWarnings(zone, System.err);
            System.err.println("the node keeps the zone; mesh zone show " + zone.zoneId() + " --web tries again");
            throw e;
        }
    }

    Answer<ZoneJson> apply(NodeClient client, Answer<ZoneJson> stored) {
        check();
        Answer<ZoneJson> zone = web || noWeb ? switchWeb(client, stored.value()) : stored;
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
