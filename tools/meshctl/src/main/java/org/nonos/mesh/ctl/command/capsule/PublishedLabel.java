package org.nonos.mesh.ctl.command.capsule;

import java.util.Optional;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.follow.LabelName;

/** The label of {@code capsule publish --as}. */
record PublishedLabel(LabelName name, Optional<CapsuleJson> before) {

    /** A capsule cannot be recalled, so this refuses a zone that is somebody else's before anything is published. */
    static PublishedLabel check(NodeClient client, LabelName name) {
        String zone = name.zone().text();
        Optional<ZoneJson> own = ifKnown(client, ZoneApi.find(zone));
        if (own.isEmpty()
                && client.list(ReadApi.names()).anyMatch(it -> it.name().equals(zone))) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    zone
                            + " is your name for a zone that this node does not own; publish on its owner's node, or choose another name");
        }
        return new PublishedLabel(
                name,
                own.map(it -> it.labels().get(name.label().text()))
                        .filter(target -> Bytes32.parseHex(target).isOk())
                        .flatMap(id -> ifKnown(client, CapsuleApi.show(id))));
    }

    private static <T> Optional<T> ifKnown(NodeClient client, Call<T> call) {
        try {
            return Optional.of(client.send(call));
        } catch (NodeRefusal e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Followers recognise a new version by its name, so a folder takes the name of the folder that the label names now. */
    Optional<String> folderName() {
        return before.map(CapsuleJson::name).filter(it -> it.endsWith(FolderCapsule.ENDING));
    }

    /** Points the label at the capsule, and returns the zone. */
    ZoneJson pointAt(NodeClient client, CapsuleJson capsule) {
        before.filter(it -> !it.name().equals(capsule.name()))
                .ifPresent(
                        it -> System.err.println(
                                "note: the previous version was named \"" + PeerText.plain(it.name())
                                        + "\"; keep one name with --name, so that followers react at once and fetch only the changes"));
        try {
            return client.send(ZoneApi.setLabel(name.zone().text(), name.label().text(), capsule.capsuleId()));
        } catch (CtlFailure e) {
            throw new CtlFailure(
                    e.exitCode(),
                    "the capsule is published, but setting the label failed: " + e.getMessage()
                            + " Repeat that with mesh zone set " + name.zone().text() + " "
                            + name.label().text() + " " + capsule.capsuleId());
        }
    }

    /** Says how others follow the label, and fails if they cannot see it yet. */
    void report(ZoneJson zone) {
        System.err.println(name.text() + " now names this capsule; followers need the zone's link:\n  mesh name add "
                + name.zone().text() + " '" + zone.link() + "'");
        if (zone.created()) {
            System.err.println(ZoneText.created(name.zone().text()));
        }
        ZoneText.lifetimeWithoutOwner(zone).ifPresent(System.err::println);
        ZoneText.printWarnings(zone, System.err);
        if (zone.knownState() == ZoneJson.State.WAITING || zone.undelivered() || zone.incomplete()) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the capsule and the label are stored here, but "
                            + (zone.undelivered() ? "no other node has the label yet" : "the change is not complete")
                            + "; the node keeps trying while it runs, so you need not publish again, and mesh zone show "
                            + name.zone().text() + " shows no warning once it has succeeded");
        }
    }
}
