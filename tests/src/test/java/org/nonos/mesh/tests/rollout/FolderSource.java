package org.nonos.mesh.tests.rollout;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.CapsuleJsonBuilder;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.apps.releases.follow.LabelSource;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeRefusalAccess;
import org.nonos.mesh.ctl.follow.FollowSource;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.install.Part;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.install.VersionSource;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.tests.model.Folders;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;

/** Gives a followed folder what the command gets through REST, from the zones and the state core of the follower's machine. */
record FolderSource(Follower follower, String sessionId) implements FollowSource {
    /** Tells the oracle what the node's own lookups see. */
    record Labels(Follower follower, LabelSource real) implements LabelSource {
        @Override
        public Lookup lookUp(FollowSpec spec, boolean recheck) {
            return follower.readLabel(real, spec, recheck);
        }

        @Override
        public Optional<ZoneSignals> signals(FollowSpec spec) {
            return real.signals(spec);
        }

        @Override
        public Optional<ZoneAddress> address(FollowSpec spec) {
            return real.address(spec);
        }
    }

    @Override
    public ReadJson read(boolean expectsNoNews) {
        Sighting seen;
        try {
            seen = follower.readLabel(follower.spec(Options.DEFAULT), expectsNoNews)
                    .sighting();
        } catch (ZoneFailure e) {
            throw e.reason() == ZoneFailure.Reason.EXPIRED
                    ? NodeRefusalAccess.of(410, ErrorCodes.LINK_EXPIRED, e.sentence())
                    : NodeRefusalAccess.of(503, ErrorCodes.LINK_UNREACHABLE, e.sentence());
        }
        Bytes32 capsule = seen.capsule()
                .orElseThrow(() -> NodeRefusalAccess.of(404, ErrorCodes.UNKNOWN_NAME, "The zone has no such label."));
        return new ReadJsonBuilder()
                .readId("read")
                .kind("capsule")
                .target(capsule.hex())
                .path("")
                .zoneId("zone:" + seen.zone().hex())
                .version(seen.version().toString())
                .expiresAtMillis(seen.expiresAtMillis())
                .confirmed(seen.confirmed())
                .contentId("")
                .labels(seen.companion()
                        .map(it -> Map.of(Maintainers.LABEL.text(), it.hex()))
                        .orElse(Map.of()))
                .build();
    }

    @Override
    public ReadJson show(String readId) {
        throw new AssertionError("the label names only capsules");
    }

    @Override
    public boolean isDetour() {
        return false;
    }

    @Override
    public VersionSource files(ReadJson read) {
        throw new AssertionError("the label names only capsules");
    }

    @Override
    public CapsuleJson find(String capsuleId) {
        try {
            CapsuleDescription found = follower.host.find(idOf(capsuleId), List.of(), false);
            return new CapsuleJsonBuilder()
                    .capsuleId(capsuleId)
                    .name(found.name())
                    .version(found.version())
                    .publisher("publisher")
                    .length(found.length())
                    .chunks(1)
                    .chunkBytes(1)
                    .dataShards(found.coding().dataShards())
                    .parityShards(1)
                    .shardRoot(found.shardRoot().hex())
                    .publishedCycle(found.publishedCycle())
                    .build();
        } catch (RolloutFailure e) {
            throw asCommandSees(e);
        }
    }

    @Override
    public CapsuleFiles files(CapsuleJson capsule, Runnable fetch) {
        boolean tree = capsule.name().endsWith(FolderCapsule.ENDING);
        return new CapsuleFiles(tree, () -> !tree, new VersionSource() {
            @Override
            public Optional<List<EntryJson>> entries() {
                return Optional.empty();
            }

            @Override
            public void download(Part part, Staging staging) throws IOException {
                staging.discard();
                fetch.run();
                String content = follower.machine.read(idOf(capsule.capsuleId()));
                Map<String, String> files =
                        new TreeMap<>(tree ? Published.filesOf(content) : Map.of(capsule.name(), content));
                for (Map.Entry<String, String> file : files.entrySet()) {
                    follower.machine.step();
                    Folders.write(staging.content().resolve(file.getKey()), file.getValue());
                }
            }
        });
    }

    @Override
    public Optional<Label> label() {
        return Optional.of(Publisher.NAME.label());
    }

    @Override
    public WriterRequest.Subject subject(boolean shared) {
        String target = Publisher.NAME.label().text() + "."
                + follower.spec(Options.DEFAULT).link().orElseThrow().address().secretText();
        return new WriterRequest.Subject(
                "0000f01d",
                target,
                Optional.of(Publisher.NAME),
                Optional.empty(),
                true,
                follower.rollsAs().isPresent(),
                false);
    }

    static FollowSpec spec(Follower follower, List<String> required, FollowDelay delay) {
        return FollowSpec.ofFolder(
                Publisher.NAME.label(), false, required, delay, false, follower.rollsAs(), false, false);
    }

    @Override
    public WriterReply ask(WriterRequest request) {
        return follower.folders.answer(sessionId, request);
    }

    private static Bytes32 idOf(String hex) {
        return Bytes32.parseHex(hex).asOptional().orElseThrow();
    }

    private static CtlFailure asCommandSees(RolloutFailure failure) {
        int status = switch (failure.kind()) {
            case REFUSED -> 422;
            case BLOCKED -> 507;
            case TRANSIENT -> 404;
        };
        return NodeRefusalAccess.of(status, failure.code(), failure.sentence());
    }
}
