package org.nonos.mesh.ctl.demo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.ScratchFolder;
import org.nonos.mesh.ctl.get.Destination;
import org.nonos.mesh.ctl.get.DialConsent;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.SharedFiles;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.zone.ZoneLink;

/** The demo's opening: a shared folder outlives its owner's node, and other nodes learn nothing of it. */
final class ShareSteps {

    private static final long QUOTA_BYTES = 5_000_000_000L;

    private final DemoNode owner;
    private final DemoNode mirror;
    private final DemoNode bystander;
    private final DemoNode friend;
    private final PrintStream out;
    private final Waiting waiting;
    private final String fileName = "letter-" + UUID.randomUUID() + ".txt";
    private final String text = "Meet me at " + UUID.randomUUID();

    ShareSteps(DemoMesh mesh, PrintStream out, Waiting waiting) {
        this.owner = mesh.node(1);
        this.mirror = mesh.node(2);
        this.bystander = mesh.node(4);
        this.friend = mesh.node(5);
        this.out = out;
        this.waiting = waiting;
    }

    void run() throws IOException, InterruptedException {
        try (ScratchFolder scratch = ScratchFolder.temporary()) {
            Path folder = Files.createDirectory(scratch.path().resolve("photos"));
            byte[] photo = new byte[2_000_000];
            new SecureRandom().nextBytes(photo);
            Files.write(folder.resolve("1.jpg"), photo);
            Files.writeString(folder.resolve(fileName), text);
            List<String> listedBefore = listed();
            String link = share(folder);
            Path copy = scratch.path().resolve("copy");
            getWithoutOwner(link, copy);
            for (String name : List.of("1.jpg", fileName)) {
                Demo.require(
                        Files.mismatch(folder.resolve(name), copy.resolve(name)) < 0,
                        name + " differs from the shared file");
            }
            out.println("  the files equal the shared ones");
            search(link, copy, listedBefore);
        }
        owner.start();
        waiting.until("owner", 1, "node back", () -> owner.isReady() ? 1 : 0);
    }

    private String share(Path folder) throws IOException, InterruptedException {
        out.println("\nNode 1 shares a folder; node 2 has agreed to mirror it, and gets no key");
        out.println("  node 2$ mesh mirror invite --quota 5G");
        String ticket = Objects.requireNonNull(
                mirror.client().send(MirrorApi.invite(QUOTA_BYTES, "node 1")).ticket());
        out.println("  node 1$ mesh mirror use TICKET");
        waiting.until(
                "mirror",
                1,
                "reached",
                () -> owner.client().send(MirrorApi.use(ticket)).reached() ? 1 : 0);
        out.println("  node 1$ mesh share photos/");
        try (SharedFiles files = SharedFiles.ofFolder(
                List.of(folder), List.of(), false, Source.Checks.FORMATS_ONLY, ReadPolicy.EVERYTHING)) {
            ZoneJson zone = files.share(owner.client(), ShareOptions.DEFAULT, call -> call, _ -> {})
                    .value();
            Demo.require(zone.knownState() == ZoneJson.State.MIRRORED, "the mirror has no copy: " + zone.warnings());
            out.println("  " + zone.link());
            out.println("  " + ZoneText.availability(zone));
            return zone.link();
        }
    }

    private void getWithoutOwner(String link, Path copy) throws IOException, InterruptedException {
        out.println("\nNode 1 (pid " + owner.pid() + ") is killed with kill -9; a friend on node 5 gets the folder");
        owner.kill();
        out.println("  node 5$ mesh get LINK");
        OwnNode node = new OwnNode(friend.folder(), true, () -> NodeClient.ofDataFolder(friend.folder(), ""));
        try (ReadSession session = new ReadSession(node, ReadTarget.parse(link), false, false, new DialConsent())) {
            ReadJson read = session.open().value();
            Destination.of(copy, "", true, false).save(session, read, false);
            out.println("  got " + ZoneText.size(read.entries(), read.bytes()) + ", signed with Ed25519 and ML-DSA-65");
        }
        out.println("  node 5$ mesh name add alice LINK");
        friend.client().send(ReadApi.addName("alice", link, false));
    }

    private void search(String link, Path copy, List<String> listedBefore) throws IOException {
        out.println(
                "\nWhat the others know: disk, log and REST lists are searched for the link, a file's name and its text");
        List<String> secrets = List.of(
                ZoneLink.parse(link).asOptional().orElseThrow().address().secretText(), fileName, text);
        Demo.require(found(secrets, friend, copy) == secrets.size(), "the search misses what the friend has");
        out.println("  node 5, the friend:    all 3 found");
        Demo.require(found(secrets, mirror, mirror.folder()) == 0, "the mirror can read what was shared");
        out.println("  node 2, the mirror:    none found; it holds ciphertext");
        Demo.require(found(secrets, bystander, bystander.folder()) == 0, "the bystander knows what was shared");
        Demo.require(
                bystander.client().list(MirrorApi.zones()).findAny().isEmpty() && listed().equals(listedBefore),
                "the bystander lists something new");
        out.println("  node 4, a bystander:   none found; it lists no new capsule and no zone");
    }

    private List<String> listed() {
        return bystander
                .client()
                .list(CapsuleApi.list())
                .map(CapsuleJson::capsuleId)
                .toList();
    }

    private static long found(List<String> secrets, DemoNode node, Path folder) throws IOException {
        Set<String> found = new HashSet<>();
        Consumer<String> search =
                content -> secrets.stream().filter(content::contains).forEach(found::add);
        for (PagedList<?> list : List.of(
                CapsuleApi.list(),
                CapsuleApi.transfers(),
                ReceiptApi.list(),
                ZoneApi.list(),
                MirrorApi.zones(),
                ReadApi.names())) {
            search.accept(node.client().exchange(list.page(200, "")).json().toString());
        }
        readAll(folder, search);
        return found.size();
    }

    private static void readAll(Path path, Consumer<String> search) throws IOException {
        try {
            if (Files.isRegularFile(path)) {
                search.accept(path + Files.readString(path, ISO_8859_1));
            } else if (Files.isDirectory(path)) {
                try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                    for (Path child : children) {
                        readAll(child, search);
                    }
                }
            }
        } catch (NoSuchFileException e) {
            // The running node has deleted it meanwhile.
        }
    }
}
