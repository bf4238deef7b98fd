package org.nonos.mesh.ctl.command.capsule;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.follow.LabelName;

/** Publishes on a node of release 0.4.0, which keeps no history. Only an empty folder is refused there. */
record LegacyLabel(NodeClient client, LabelName name, LabelOptions options, Optional<String> capsuleName)
        implements PublishedLabel {
    static LegacyLabel begin(NodeClient client, LabelName name, LabelOptions options) {
        if (options.retain.count() != null) {
            throw new CtlFailure(
                    ExitCode.FAILED, "this node is too old for --retain; upgrade it, or leave the option out");
        }
        String zone = name.zone().text();
        Optional<ZoneJson> own = client.sendIfFound(ZoneApi.find(zone));
        if (own.isEmpty()
                && client.list(ReadApi.names()).anyMatch(it -> it.name().equals(zone))) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    zone
                            + " is your name for a zone that this node does not own; publish on its owner's node, or choose another name");
        }
        System.err.println(
                "note: this node is too old to compare a release with the previous one, or to keep a history");
        return new LegacyLabel(
                client,
                name,
                options,
                own.map(it -> it.labels().get(name.label().text()))
                        .filter(target -> Bytes32.parseHex(target).isOk())
                        .flatMap(id -> client.sendIfFound(CapsuleApi.show(id)))
                        .map(CapsuleJson::name));
    }

    @Override
    public void check(long bytes, OptionalInt files) {
        if (files.equals(OptionalInt.of(0)) && !options.shrink.allowed) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "this release has no files; check the build, or release it anyway with --allow-shrink");
        }
        client.makeRoom(Math.max(0, bytes));
    }

    @Override
    public Answer<?> upload(CapsuleHeader header, Source source, LongConsumer progress) {
        return source.upload(client, header::publish, progress);
    }

    @Override
    public Optional<String> makePatches(String capsuleId, boolean all, boolean showsBars) {
        return Optional.empty();
    }

    @Override
    public LabelOutcome pointAt(String capsuleId, Optional<String> patchProblem) {
        ZoneJson zone =
                client.send(ZoneApi.setLabel(name.zone().text(), name.label().text(), capsuleId));
        return new LabelOutcome(
                name,
                Optional.empty(),
                Optional.of(zone),
                zone.created(),
                zone.undelivered(),
                zone.incomplete() || zone.knownState() == ZoneJson.State.WAITING,
                zone.lastsUntilMillis(),
                patchProblem);
    }
}
