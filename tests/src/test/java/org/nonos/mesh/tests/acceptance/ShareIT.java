package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.MirroredZoneJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.apps.sharing.service.zone.disk.FileTables;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneLink;
import tools.jackson.databind.json.JsonMapper;

/** The main job among five processes, as typed: an owner, its mirror, a friend and two bystanders. The steps build on each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Weight(Weight.HEAVY)
class ShareIT {
    private static final String MARKER = "marker-5e1f0c";

    @TempDir
    static Path work;

    private final byte[] photo = new byte[300_000];
    private TestMesh mesh;
    private TestNode owner;
    private TestNode mirror;
    private TestNode friend;
    private TestNode bystander;
    private Path folder;
    private String link;
    private List<NodeId> ownerAndFriend;

    @BeforeAll
    void start() throws IOException {
        folder = work.resolve("photos");
        Files.createDirectories(folder.resolve("empty"));
        new Random(1).nextBytes(photo);
        Files.write(folder.resolve(MARKER + ".jpg"), photo);
        Files.createFile(folder.resolve("nothing"));
        assertThat(Files.writeString(folder.resolve("run"), MARKER).toFile().setExecutable(true))
                .isTrue();
        mesh = TestMesh.of(5)
                .allProcesses()
                .settings("--logging.level.org.nonos=debug", "--logging.level.org.springframework.web=debug")
                .start();
        mesh.awaitLinked();
        owner = mesh.node(1);
        mirror = mesh.node(2);
        friend = mesh.node(3);
        bystander = mesh.node(4);
        ownerAndFriend = Stream.of(owner, friend)
                .map(it -> NodeId.parse(TestMesh.address(it)).asOptional().orElseThrow())
                .toList();
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    @Test
    @Order(1)
    @Tag("main-job")
    void aFriendGetsTheFolderByNameAfterItsOwnerWasKilled() throws Exception {
        owner.mesh(
                        "mirror",
                        "use",
                        mirror.mesh("mirror", "invite", "--quota", "5M").done())
                .done();
        // Uncompressed, so that only encryption hides the marker.
        Typed shared = owner.process().launcher("share", folder, "--as", "photos", "--fresh");
        owner.process().kill();
        link = shared.done();
        assertThat(shared.err()).contains("1 copy");

        friend.mesh("name", "add", "alice", "Look: <" + link + ">.").done();
        friend.process().launcher("get", "alice", "-o", work.resolve("got")).done();
        Typed.other("diff", "-r", folder, work.resolve("got")).done();
        assertThat(work.resolve("got/run")).isExecutable();
    }

    @Test
    @Order(2)
    void restServesARange() throws IOException {
        NodeClient client = friend.client();
        String read = client.send(ReadApi.open(link + "/" + MARKER + ".jpg", false, false))
                .readId();
        try (Content part = client.send(ReadApi.content(read).header("Range", "bytes=70000-70009"))) {
            assertThat(part.stream()).hasBinaryContent(Arrays.copyOfRange(photo, 70_000, 70_010));
        }
        assertThat(curl(friend, "read-token", List.of("/api/v1/reads/" + read + "/content")))
                .contains("read-only-token");
    }

    @Test
    @Order(3)
    void anOldBackupOfTheKeysContinuesTheZoneAndAKilledMirrorKeepsIt() throws Exception {
        owner.mesh("identity", "export", work.resolve("keys")).done();
        restart(owner);
        owner.client().send(ZoneApi.setLabel("photos", "again", link));
        owner.process().kill();
        Files.move(owner.folder(), work.resolve("lost"));
        owner.mesh("restore", work.resolve("keys")).done();
        Files.copy(work.resolve("lost/gateway/admin-token"), owner.folder().resolve("gateway/admin-token"));
        restart(owner);
        owner.mesh("zone", "recover", "photos").done();
        Files.writeString(folder.resolve("new"), MARKER);
        assertThat(owner.mesh("share", folder, "--as", "photos").refused()).contains("would add 1 file");
        assertThat(owner.mesh("share", folder, "--as", "photos", "--force").done())
                .isEqualTo(link);
        assertThat(owner.client().send(ZoneApi.show("photos")).addedBytes()).isLessThan(photo.length / 2);
        mirror.process().kill();
        restart(mirror);
        assertThat(mirror.client().list(MirrorApi.zones()))
                .extracting(MirroredZoneJson::version, MirroredZoneJson::state)
                .containsExactly(tuple("1.3", "complete"));
        friend.mesh("follow", "again.alice", "--once", "-o", work.resolve("copy"))
                .done();
        assertThat(work.resolve("copy/new")).hasContent(MARKER);
    }

    private void restart(TestNode node) throws IOException {
        node.start();
        node.awaitReady();
        mesh.awaitLinked();
    }

    @Test
    @Order(4)
    void noDiskLogMetricOrAnswerShowsContentNamesOrTheAddress() throws IOException {
        String address =
                ZoneLink.parse(link).asOptional().orElseThrow().address().secretText();
        List<String> paths = new ArrayList<>(List.of("/actuator/prometheus", "/api/v1/zones/photos"));
        JsonMapper.shared()
                .readTree(curl(bystander, "admin-token", List.of("/v3/api-docs")))
                .path("paths")
                .properties()
                .stream()
                .filter(it -> it.getValue().has("get") && !it.getKey().matches(".*(\\{|/events|/doctor).*"))
                .forEach(it -> paths.add(it.getKey()));
        // The search finds what is there.
        assertThat(curl(friend, "admin-token", paths)).contains(address);
        assertThat(Needles.holdsRunOf(photo, files(work.resolve("got")))).isTrue();

        for (TestNode node : mesh.nodes()) {
            List<byte[]> all = files(node.folder());
            all.add(curl(node, List.of(owner, friend).contains(node) ? "read-token" : "admin-token", paths)
                    .getBytes(UTF_8));
            assertThat(List.of(MARKER, address.substring(0, 20), address.substring(35)))
                    .as("node %d", node.number())
                    .noneMatch(it -> Needles.holds(it, all));
            assertThat(Needles.holdsRunOf(photo, all)).isFalse();
            assertThat(TestMesh.capsuleIds(node)).isEmpty();
            assertThat(TestMesh.receiptIds(node)).isEmpty();
            assertThat(node.client().list(CapsuleApi.transfers())).isEmpty();
        }
        assertThat(bystander.client().list(MirrorApi.zones())).isEmpty();
    }

    /** Decrypted with the node's own key, as its operator could. */
    @Test
    @Order(5)
    void mirrorAndDirectoryHoldNoIdOfOwnerOrReader() throws IOException {
        List<byte[]> all = files(mirror.folder().resolve("gateway/zones/mirrored-packs"));
        for (TestNode node : List.of(mirror, bystander)) {
            Path copy = work.resolve("gateway" + node.number());
            // A file that the running node renames meanwhile makes cp complain.
            Typed.other("cp", "-a", node.folder().resolve("gateway"), copy);
            try (IdentityCustody identity = IdentityCustody.open(copy, null, new SecureRandom(), List.of())) {
                FileTables tables = ZoneDisk.open(copy, identity.key(), 0, 0, new SecureRandom(), () -> {})
                        .records();
                Stream.of("directory", "mirrored", "audits")
                        .flatMap(name -> tables.open(
                                        name, new RowFormat<byte[]>((_, _) -> {}, in -> in.bytes(in.remaining())))
                                .values())
                        .forEach(all::add);
            }
        }
        assertThat(Needles.holds(
                        NodeId.parse(TestMesh.address(mirror))
                                .asOptional()
                                .orElseThrow()
                                .toArray(),
                        all))
                .isTrue();
        assertThat(ownerAndFriend).noneMatch(it -> Needles.holds(it.toArray(), all));
        assertThat(Needles.holds(MARKER, all)).isFalse();
    }

    @Test
    @Order(6)
    void fourKindsOfBadLinkGetFourMessages() throws IOException {
        String brief = owner.mesh("share", folder.resolve("run")).done();
        long end = owner.client()
                .send(ZoneApi.renew(owner.client().send(ZoneApi.find(brief)).zoneId(), 1L))
                .expiresAtMillis();
        owner.mesh("withdraw", link).done();
        await("expired").until(() -> System.currentTimeMillis() > end);
        Map<String, String> messages = Map.of(
                link.substring(0, 20) + link.substring(21),
                "copy it again",
                brief,
                "expired",
                link,
                "withdrawn",
                ZoneLink.to(RootKey.generate(new Random(2)).address()).secretText(),
                "could be reached");
        for (Map.Entry<String, String> each : messages.entrySet()) {
            Typed got = friend.mesh("get", each.getKey(), "-o", work.resolve("never"));
            assertThat(got.status()).isNotZero();
            assertThat(messages.values())
                    .as(got.err())
                    .filteredOn(got.err()::contains)
                    .containsExactly(each.getValue());
        }
        await("the mirror has deleted both")
                .atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(mirror.folder().resolve("gateway/zones/mirrored-packs"))
                        .isEmptyDirectory());
    }

    /** This step comes last, because a release is public and the earlier steps show that sharing leaves nothing public. */
    @Test
    @Order(7)
    @Tag("main-job")
    void aServerInstallsAReleaseAndItsUpdate() throws IOException {
        Path build = Files.createDirectory(work.resolve("build"));
        Files.write(build.resolve("logo.jpg"), photo);
        for (String version : List.of("1", "2")) {
            Files.writeString(build.resolve("version.txt"), version);
            friend.mesh("capsule", "publish", build, "--as", "stable.api", "--version-label", version)
                    .done();
            if (version.equals("1")) {
                bystander
                        .mesh(
                                "name",
                                "add",
                                "api",
                                friend.client().send(ZoneApi.show("api")).link())
                        .done();
            }
            bystander
                    .mesh("follow", "stable.api", "-o", work.resolve("api"), "--atomic", "--once")
                    .done();
            Typed.other("diff", "-r", build, work.resolve("api") + "/").done();
        }
    }

    private static String curl(TestNode node, String tokenFile, List<String> paths) throws IOException {
        String token = Files.readString(node.folder().resolve("gateway").resolve(tokenFile))
                .strip();
        return Typed.other(Stream.concat(
                                Stream.of(
                                        "curl",
                                        "-s",
                                        "-m",
                                        "120",
                                        "--noproxy",
                                        "*",
                                        "-H",
                                        "Authorization: Bearer " + token),
                                paths.stream().map(node.client().url()::resolve))
                        .toArray())
                .done();
    }

    /** Names and contents. */
    private static List<byte[]> files(Path path) throws IOException {
        List<byte[]> all = new ArrayList<>(List.of(path.getFileName().toString().getBytes(UTF_8)));
        try (Stream<Path> children = Files.isDirectory(path) ? Files.list(path) : Stream.empty()) {
            all.add(Files.isRegularFile(path) ? Files.readAllBytes(path) : new byte[0]);
            for (Path child : children.toList()) {
                all.addAll(files(child));
            }
        } catch (NoSuchFileException e) {
            // The running node has renamed it.
        }
        return all;
    }
}
