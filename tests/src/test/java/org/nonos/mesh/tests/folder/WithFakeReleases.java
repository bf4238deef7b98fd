package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.CapsuleJsonBuilder;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.follow.LabelSource;
import org.nonos.mesh.apps.sharing.zone.InlineExecutor;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.ZoneStorage;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.follow.FolderRollout;
import org.nonos.mesh.ctl.follow.FolderTerms;
import org.nonos.mesh.ctl.follow.FollowSource;
import org.nonos.mesh.ctl.follow.HealthCheck;
import org.nonos.mesh.ctl.follow.UpdateHook;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.install.FollowOutcome;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.install.FollowedFolderAccess;
import org.nonos.mesh.install.Part;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.install.VersionSource;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.WriterCodec;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneVersion;

/** Publishes releases without a mesh, and has a node's real follow and a command's real writer install them into a folder. */
abstract class WithFakeReleases {
    static final List<String> KEY = List.of("key");
    static final long MINUTE = 60_000;

    @TempDir
    Path work;

    private final Map<String, Published> capsules = new HashMap<>();
    final FakeCapsules host = new FakeCapsules();
    final Set<String> proved = host.proved;
    final List<FollowerReport> reports = new ArrayList<>();
    /** Each run of the hook adds the content of the folder to this list. */
    final List<String> hooked = new ArrayList<>();

    private String label = "";
    private int revision;
    long nowMillis = 1_780_000_000_000L;
    FollowDelay delay = FollowDelay.NONE;
    Optional<Label> followed = Optional.empty();
    boolean unpack;
    boolean atomic;
    final Set<String> refusedElsewhere = new HashSet<>();
    List<String> persisted = List.of();
    boolean retry;
    Optional<UpdateHook> check = Optional.empty();
    Optional<HealthCheck> health = Optional.empty();
    Runnable beforeStep = () -> {};
    final List<String> notes = new ArrayList<>();
    Runnable duringDownload = () -> {};
    UpdateHook afterHook = _ -> {};
    boolean lasting = true;
    boolean listed;

    /** Whether the name stands for a shared folder, whose versions are then published like releases. */
    boolean shared;

    private int sessions;
    private ZoneStorage storage;
    FolderTable node;

    String outName = "app";

    @BeforeEach
    void startNode(@TempDir Path data) {
        storage = new VirtualMesh(data, 1).add().storage;
        node = newNode();
    }

    final FolderTable newNode() {
        ZoneContext context = new ZoneContext(
                new IdentityKey(new byte[IdentityKey.SEED_BYTES]),
                new Realm("zones"),
                () -> nowMillis,
                () -> nowMillis,
                new Random(1),
                new InlineExecutor(new VirtualTime()),
                _ -> {});
        LabelSource labels = new LabelSource() {
            @Override
            public Optional<String> refuserOf(FollowSpec spec, String sender, Bytes32 capsule) {
                return Optional.of("canary").filter(_ -> refusedElsewhere.contains(capsule.hex()));
            }

            private Optional<String> readId = Optional.empty();

            @Override
            public Optional<String> readId() {
                return readId;
            }

            @Override
            public Lookup lookUp(FollowSpec spec, boolean recheck) {
                readId = Optional.of(revision + "-" + label).filter(_ -> shared);
                return new Lookup(
                        new Sighting(
                                Bytes32.parseHex("0a".repeat(32)).asOptional().orElseThrow(),
                                new ZoneVersion(1, revision),
                                0,
                                0,
                                Bytes32.parseHex(label).asOptional(),
                                true,
                                Optional.empty()),
                        Optional::empty);
            }
        };
        return new FolderTable(
                new FollowTable(
                        context, labels, host, storage.keys(), new FollowTable.Settings(List.of(), false, false)),
                _ -> labels,
                (_, _) -> (_, report, _) -> {
                    reports.add(report);
                    return Optional.empty();
                });
    }

    /** Sends a request in the newest session. Both messages pass through their JSON. */
    final WriterReply send(WriterRequest request) {
        sessions += request instanceof WriterRequest.Attach ? 1 : 0;
        try {
            WriterReply reply = node.answer(
                    Integer.toString(sessions),
                    WriterCodec.read(WriterCodec.write(request), WriterRequest.class)
                            .orElseThrow());
            return WriterCodec.read(WriterCodec.write(reply), WriterReply.class).orElseThrow();
        } catch (ZoneFailure e) {
            throw new CtlFailure(ExitCode.TRY_LATER, e.sentence());
        }
    }

    private record Published(String name, int number, List<String> files) {}

    /** Each file is given as {@code path=content}, with a star in front if it is executable. */
    String publish(String name, String... files) {
        // The installer recognises a folder in use by its name alone, so tests that run at once need different ids.
        String id = Hashes.sha256((work + "/" + capsules.size()).getBytes(StandardCharsets.UTF_8))
                .hex();
        capsules.put(id, new Published(name, capsules.size(), List.of(files)));
        proved.add(id);
        host.published.add(id);
        point(id);
        return id;
    }

    String release(String... files) {
        return publish("app" + FolderCapsule.ENDING, files);
    }

    void point(String id) {
        label = id;
        revision++;
    }

    Path out() {
        return work.resolve(outName);
    }

    void write(Path root, String file) throws IOException {
        String[] parts = file.replaceFirst("^\\*", "").split("=", 2);
        Path path = root.resolve(parts[0]);
        Files.createDirectories(path.getParent());
        Files.writeString(path, parts[1]);
        assertThat(path.toFile().setExecutable(file.startsWith("*"))).isTrue();
    }

    String content() throws IOException {
        return content(out().toRealPath());
    }

    static String content(Path root) throws IOException {
        List<String> files = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.filter(Files::isRegularFile).sorted().toList()) {
                files.add((UnixModes.isExecutable(path) ? "*" : "") + root.relativize(path) + "="
                        + Files.readString(path, StandardCharsets.ISO_8859_1));
            }
        }
        return String.join(" ", files);
    }

    private final class Source implements FollowSource, FolderRollout.Listener {
        @Override
        public ReadJson read(boolean expectsNoNews) {
            return show(revision + "-" + label);
        }

        @Override
        public ReadJson show(String readId) {
            String[] parts = readId.split("-", 2);
            return new ReadJsonBuilder()
                    .readId(readId)
                    .kind(shared ? "folder" : "capsule")
                    .target(shared ? null : parts[1])
                    .path("")
                    .zoneId("zone:" + "0a".repeat(32))
                    .version("1." + parts[0])
                    .confirmed(true)
                    .contentId(shared ? parts[1] : "")
                    .entries(shared ? 1 : 0)
                    .build();
        }

        @Override
        public boolean isDetour() {
            return false;
        }

        @Override
        public VersionSource files(ReadJson read) {
            return files(find(read.contentId()), () -> {}).files();
        }

        @Override
        public CapsuleJson find(String id) {
            Published it = capsules.get(id);
            return new CapsuleJsonBuilder()
                    .capsuleId(id)
                    .name(it.name())
                    .version("")
                    .publisher("alice")
                    .length(1)
                    .chunks(1)
                    .chunkBytes(1)
                    .dataShards(1)
                    .parityShards(1)
                    .shardRoot("")
                    .held(true)
                    .readableBytes(1)
                    .publishedCycle(it.number())
                    .build();
        }

        @Override
        public CapsuleFiles files(CapsuleJson capsule, Runnable fetch) {
            boolean tree = unpack || capsule.name().endsWith(FolderCapsule.ENDING);
            return new CapsuleFiles(tree, () -> capsule.name().endsWith(".zip"), new VersionSource() {
                @Override
                public Optional<List<EntryJson>> entries() {
                    return Optional.empty();
                }

                @Override
                public void download(Part part, Staging staging) throws IOException {
                    staging.discard();
                    fetch.run();
                    for (String file :
                            tree ? capsules.get(capsule.capsuleId()).files() : List.of(capsule.name() + "=bytes")) {
                        write(staging.content(), file);
                    }
                    duringDownload.run();
                }
            });
        }

        @Override
        public Optional<Label> label() {
            return followed;
        }

        @Override
        public WriterRequest.Subject subject(boolean shared) {
            return new WriterRequest.Subject(
                    "0000f01d",
                    "stable.app",
                    LabelName.parse("stable.app").asOptional(),
                    Optional.empty(),
                    lasting,
                    false,
                    shared);
        }

        @Override
        public WriterReply ask(WriterRequest request) {
            return send(request);
        }

        @Override
        public void checked(ReadJson read, FollowOutcome outcome) {}

        @Override
        public void note(String sentence) {
            notes.add(sentence);
        }
    }

    RolloutStatus follow(List<String> required, boolean drop) throws IOException, InterruptedException {
        UpdateHook hook = run -> {
            hooked.add(content());
            afterHook.run(run);
        };
        FolderTerms terms = new FolderTerms(
                FollowSpec.ofFolder(
                        followed.orElse(new Label("folder-0000f01d")),
                        listed,
                        required,
                        delay,
                        false,
                        Optional.of("web"),
                        false,
                        false),
                Duration.ZERO,
                drop,
                unpack,
                (path, _) -> path.equals("logs"),
                persisted,
                new FolderTerms.Hooks(check, Optional.of(hook), retry, health));
        try (FollowedFolder folder = FollowedFolderAccess.open(out(), atomic, beforeStep)) {
            folder.recover();
            Source source = new Source();
            FolderRollout rollout = new FolderRollout(
                    new FolderRollout.Parts(folder, source, terms, source, () -> Clocks.at(nowMillis)));
            rollout.lookUp(false);
            rollout.work();
            rollout.tidy();
            return rollout.status();
        }
    }

    void succeeds(List<String> required) throws IOException, InterruptedException {
        assertThat(follow(required, false).lastFailure()).isEmpty();
    }

    String fails(List<String> required) throws IOException, InterruptedException {
        return follow(required, false).lastFailure().orElseThrow().sentence();
    }
}
