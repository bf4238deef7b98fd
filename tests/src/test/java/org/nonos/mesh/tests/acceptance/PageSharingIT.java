package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.WriterMessageJson;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.rollout.writer.JobNotice;
import org.nonos.mesh.rollout.writer.WriterCodec;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneLink;
import tools.jackson.databind.json.JsonMapper;

/** Two people share files through their nodes' pages. The steps build on each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PageSharingIT {
    /** UTF-16 sorts the last two the other way round, and a plain comparison of paths the two before them. */
    private static final Map<String, String> SITE = Map.of(
            "index.html",
            "<h1>Alice's site</h1>",
            "empty/",
            "",
            "nothing",
            "",
            "a/",
            "",
            "a/" + "long".repeat(60),
            "x".repeat(70_000),
            "a.txt",
            "y".repeat(512),
            "\uff21 größe",
            "wide",
            "😀",
            "astral");

    /** More than the buffers of a loopback connection hold. */
    private static final int LARGE_BYTES = 32 << 20;

    @TempDir
    static Path work;

    private TestMesh mesh;
    private TestNode owner;
    private TestNode friend;
    private Browser browser;
    private PageUser user;
    private String link;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.NEVER) Path profile) throws IOException {
        Assumptions.assumeTrue(Browser.program().isPresent(), "skipped without Chromium and chromedriver");
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
        owner = mesh.node(1);
        friend = mesh.node(2);
        browser = Browser.start(Browser.program().orElseThrow(), profile);
        user = new PageUser(browser);
    }

    @AfterAll
    void stop() {
        if (mesh != null) {
            mesh.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    private void visit(TestNode node) {
        browser.open(node.client().loginUrl());
        user.sees("#share-panel", "Drop files");
    }

    private static Path write(String name, Map<String, String> files) throws IOException {
        Path folder = work.resolve(name);
        for (var file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(file.getKey().endsWith("/") ? path : path.getParent());
            if (!Files.isDirectory(path)) {
                Files.writeString(path, file.getValue());
            }
        }
        return folder;
    }

    /** Gets a folder, and returns the content of the archive's one folder. */
    private Map<String, String> getFolder(String target) throws IOException {
        user.get(target);
        user.sees(".found", "Download ZIP");
        String name = user.text(".found .title");
        Map<String, String> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(user.download(work, name + ".zip").toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                assertThat(entry.getName()).startsWith(name + "/");
                files.put(
                        entry.getName().substring(name.length() + 1),
                        new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        files.remove("");
        user.sees(".found", "Done");
        return files;
    }

    @Test
    @Order(1)
    void aDroppedFolderArrivesOnAnotherNodeWithoutItsSecrets() throws IOException {
        visit(owner);
        user.sees("#health", "Connected to 1 node");
        write("<em>site", SITE);
        browser.drop(write("<em>site", Map.of("<em>.env", "PASSWORD=1", ".git/config", "")));
        user.sees("#omitted", "<em>.env may be secret", ".git/ version control");
        user.review("selection");
        link = user.createLink();
        user.sees("#my-shares", "<em>site", "Online while this node runs");
        PageIT.shows(browser, "document.querySelectorAll('.qr').length", "1");
        user.press("#share-panel", "Copy link");
        user.sees("#share-panel", "Copied");
        assertThat(browser.clipboard()).isEqualTo(link);
        user.sees("#share-panel", "Only people whose node is in your mesh", "too small to hide you");
        user.review("link");
        user.press("#share-panel", "Invite outsiders");
        user.sees("dialog", "invite=", "Nobody outside this network");
        user.review("inviting-link");

        visit(friend);
        assertThat(getFolder("> Look: " + link.substring(0, 40) + "\n> " + link.substring(40) + "."))
                .isEqualTo(SITE);
        user.review("download");
        user.press(".found", "Give it a name");
        user.submit("dialog input", "alice");
        user.sees("dialog", "Saved");
        assertThat(browser.complaints()).isEmpty();
        assertThat(browser.requested())
                .isNotEmpty()
                .allSatisfy(
                        url -> assertThat(url).startsWith("http://127.0.0.1:").doesNotContain(link.substring(5, 25)));
    }

    @Test
    @Order(2)
    void itOpensByNameInATabOfItsOwn() throws IOException {
        visit(friend);
        user.press("nav", "Names");
        user.sees("#my-names", "alice");
        user.review("names");
        user.press("#my-names", "Open alice");
        PageIT.shows(browser, "document.querySelector('#my-names button').ariaBusy", "false");
        // After a slow lookup the page offers a link instead.
        if (!user.text("dialog").isEmpty()) {
            user.press("dialog", "Open in a new tab");
        }
        await("a new tab").atMost(TestMesh.LIMIT).until(browser::moveToOtherTab);
        user.sees("h1", "Alice's site");
        PageIT.shows(
                browser,
                "[location.hostname.endsWith('.localhost'), opener === null, document.referrer]",
                "true,true,");
    }

    @Test
    @Order(3)
    void aFriendBecomesAMirror() throws IOException {
        visit(friend);
        user.press("nav", "Mirrors");
        user.submit("[name=address]", "http://127.0.0.1:1/x y");
        user.sees("#grants [role=alert]", "no path or blank");
        browser.evaluate("document.querySelector('#grants form').reset()");
        user.submit("[name=note]", "<em>Alice");
        user.sees(
                "dialog",
                "A ticket for <em>Alice",
                "its address is private",
                "in the field “Public address”",
                "point to 127.0.0.1");
        user.review("ticket");
        String ticket = user.text("dialog code");
        visit(owner);
        user.press("nav", "Mirrors");
        user.submit("[name=ticket]", ticket);
        user.sees("#my-mirrors", "up to 5.00 GB");
        user.press("nav", "Share");
        user.sees("#my-shares", "1 copy until");
        user.press("nav", "Friends");
        user.press("#invite", "Create invitation");
        user.sees("dialog code", "mesh");
        String invitation = user.text("dialog code");

        visit(friend);
        user.press("nav", "Mirrors");
        user.sees("#stored", "for <em>Alice", "Stored until");
        user.review("mirrors");
        user.press("nav", "Friends");
        user.submit("[name=uri]", invitation);
        String node = TestMesh.address(owner).substring(0, 8);
        user.sees("#join", "Connected to node " + node);
        user.sees("#linked", node);
        user.review("friends");
    }

    @Test
    @Order(4)
    void theReadOnlyTokenSeesNoLinkAndIsOfferedNoChange() throws IOException {
        List<String> earlier = browser.complaints();
        browser.open(owner.client().url() + "login?token="
                + Files.readString(owner.folder().resolve("gateway/read-token")).strip());
        Map.of(
                        "Share",
                        "read-only",
                        "Names",
                        "read-only",
                        "Mirrors",
                        "5.00 GB",
                        "Friends",
                        "received",
                        "Operator",
                        "This node")
                .forEach((view, words) -> {
                    user.press("nav", view);
                    user.sees("main", words, "read-only");
                    PageIT.shows(
                            browser,
                            "document.querySelectorAll('form:not([role=search]), input:not([type=search]), .primary, .danger').length",
                            "0");
                    assertThat(user.text("main")).doesNotContain(link.substring(0, 12));
                });
        user.press("nav", "Operator");
        PageIT.LAYER_TEXTS.forEach((layer, words) -> {
            user.press("#parts", layer);
            user.sees("main", words);
            PageIT.shows(
                    browser,
                    "document.querySelectorAll('form:not([role=search]), input:not([type=search]), .primary, .danger').length",
                    "0");
            assertThat(user.text("main")).doesNotContain(link.substring(0, 12));
        });
        assertThat(browser.complaints()).isEqualTo(earlier);
    }

    @Test
    @Order(5)
    void theFourFailuresReadDifferently() throws IOException {
        Path file = Files.writeString(work.resolve("brief"), "brief");
        String expired = owner.mesh("share", file).done();
        ZoneJson ending = owner.client()
                .send(ZoneApi.renew(owner.client().send(ZoneApi.find(expired)).zoneId(), 1L));
        await("it expires").atMost(TestMesh.LIMIT).until(() -> System.currentTimeMillis() > ending.expiresAtMillis());
        visit(owner);
        user.press("#my-shares", "Withdraw <em>site");
        user.press("dialog", "Withdraw");
        user.sees("#my-shares", "Nothing is shared");
        PageIT.shows(browser, "Object.keys(localStorage).join()", "key /");
        await("the withdrawal has spread")
                .atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThatThrownBy(() -> friend.client().send(ReadApi.open(link, false, false)))
                        .hasMessageContaining("withdrawn"));

        visit(friend);
        String unknown = ZoneLink.to(RootKey.generate(new Random(1)).address()).secretText();
        Map.of(link.substring(0, 50), "Mistyped", expired, "Expired", link, "Withdrawn", unknown, "Offline")
                .forEach((target, title) -> {
                    user.get(target);
                    user.sees("#get-panel [role=alert] strong", title);
                });
        user.review("failure");
    }

    @Test
    void aPickedFolderLosesWhatTheCommandLeavesOut() throws IOException {
        Map<String, String> files = new TreeMap<>(Map.of(
                ".meshignore", "*.log\r\n/top\r\ndrafts/\r\n[!a].csv\n[[:digit:]]\n",
                "s[u]b/.meshignore", "!kept.log\n/here\nany\n",
                "notes.txt", "-----BEGIN PRIVATE KEY-----\n" + "A".repeat(64)));
        List.of(
                        "a.csv b.csv 1 a.log top any drafts/a s[u]b/top s[u]b/kept.log s[u]b/b.log s[u]b/here s[u]b/c/here s[u]b/c/any .ENV .env.example"
                                .split(" "))
                .forEach(name -> files.put(name, "x"));
        List.of(".ssh/config .ssh/a.pub .aws/credentials .gnupg/a python/.env/a id_rsa passphrase".split(" "))
                .forEach(name -> files.put(name, "x"));
        Path folder = write("project", files);
        List<String> expected = JsonMapper.shared()
                .readTree(owner.mesh("share", folder, "--dry-run", "--json").done())
                .required("files")
                .findValuesAsString("path");
        visit(owner);
        browser.choose("pick-folder", folder);
        user.fill("[name=name]", "project");
        String named = user.createLink();
        assertThat(getFolder(named).keySet())
                .filteredOn(path -> !path.endsWith("/"))
                .containsExactlyInAnyOrderElementsOf(expected);

        browser.drop(folder.resolve(".ENV"), folder.resolve("any"));
        user.press("#omitted", "Include secrets");
        user.press("dialog", "Include secrets");
        user.sees("#share-panel", "in 2 files");
        user.fill("[name=name]", "project");
        user.press("#share-panel", "Replace files");
        assertThat(user.link()).isEqualTo(named);
        user.sees("#share-panel", " added, 0 changed, ");
        assertThat(getFolder(named)).containsOnlyKeys(".ENV", "any");
    }

    @Test
    void theSenderIsWarnedOfNamesThatAZipChanges() throws IOException {
        visit(owner);
        browser.drop(write("minutes", Map.of("10:30", "agreed")));
        user.sees("#unportable", "10:30");
        assertThat(getFolder(user.createLink()))
                .containsKey("RENAMED.txt")
                .doesNotContainKey("10:30")
                .containsValue("agreed");
    }

    @Test
    void aNodesKeyAndAChangedFileAreRefused() throws IOException {
        visit(owner);
        browser.choose(
                "pick-files", Files.copy(friend.folder().resolve("gateway/identity.key"), work.resolve("key.jpg")));
        user.press("#share-panel", "Create link");
        user.sees("#share-panel [role=alert]", "identity key, so nothing was shared");
        Path changing = Files.writeString(work.resolve("changing"), "old");
        browser.drop(changing);
        user.sees("#share-panel", "changing");
        Files.setLastModifiedTime(Files.writeString(changing, "new"), FileTime.fromMillis(1_000_000));
        user.press("#share-panel", "Create link");
        user.sees("#share-panel [role=alert]", "changing has changed");
    }

    @Test
    void anUploadAndADownloadShowProgressAndCanBeCancelled() throws IOException {
        Path large = Files.write(work.resolve("groß.bin"), new byte[LARGE_BYTES]);
        visit(owner);
        browser.drop(large);
        browser.limitUploads(10_000);
        user.press("#share-panel", "Create link");
        user.sees("#share-panel", "Encrypting", "of 33.6 MB");
        user.press("#share-panel", "Cancel");
        user.sees("#share-panel", "Create link", "Cancelled. Nothing was shared.");
        browser.limitUploads(-1);
        user.get(user.createLink());
        assertThat(owner.client().list(ZoneApi.list()).filter(zone -> zone.bytes() == LARGE_BYTES))
                .hasSize(1);

        // A socket that is not read stands in for a slow browser.
        browser.evaluate("HTMLAnchorElement.prototype.click = function () { window.path = this.pathname; }");
        user.press(".found", "Download");
        user.sees(".found", "Downloading");
        RawHttp http = new RawHttp(owner);
        String path = browser.evaluate("delete HTMLAnchorElement.prototype.click, path");
        try (Socket socket = http.connect()) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + http.authorisation() + "\r\n")
                            .getBytes(UTF_8));
            PageIT.shows(browser, "document.querySelector('.found progress').value > 0", "true");
            user.press(".found", "Cancel");
            user.sees(".found", "Cancelled");
            assertThat(socket.getInputStream().readAllBytes().length).isLessThan(LARGE_BYTES);
        }
        assertThat(http.call("GET", path.replace("/api/v1/", ""), "", "").status())
                .isEqualTo(409);
        assertThat(Files.mismatch(user.download(work, "groß.bin"), large)).isEqualTo(-1);
    }

    @Test
    void aCapsuleIsSavedAndNotStored() throws IOException {
        String id = TestMesh.publishCapsule(owner, "public".getBytes(UTF_8), "notice.txt")
                .capsule()
                .capsuleId();
        await("a holder is known")
                .atMost(TestMesh.LIMIT)
                .until(() -> friend.client()
                        .list(CapsuleApi.list())
                        .anyMatch(it -> !it.holders().isEmpty()));
        visit(friend);
        user.get(id);
        assertThat(user.download(work, "notice.txt")).hasContent("public");
        assertThat(friend.client().send(CapsuleApi.show(id)).held()).isFalse();
    }

    @Test
    void aLocalSiteWithoutAContentPolicyGetsNothingFromTheSignedInBrowser() throws IOException {
        HttpServer site = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        site.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        site.start();
        try {
            String admin = "http://localhost:" + owner.client().url().getPort();
            browser.open(owner.client().loginUrl().replace("127.0.0.1", "localhost"));
            user.sees("#share-panel", "Drop files");
            // Even a page that has learnt the key is refused.
            String zones = browser.resolve("import('./api.js').then(it => it.apiUrl('zones'))");
            Map.of("alias.localhost", "token-missing-or-wrong", "localhost", "other-origin")
                    .forEach((host, refusal) -> {
                        browser.open("http://" + host + ":" + site.getAddress().getPort());
                        assertThat(browser.resolve("""
                        Promise.allSettled([['api/v1/zones', 'cors'], ['api/v1/zones', 'no-cors'], ['icon.svg', 'no-cors']]
                          .map(([path, mode]) => fetch(`%s/${path}`, { mode, credentials: 'include' })))
                          .then(all => all.map(it => it.status).join())""".formatted(admin))).isEqualTo("rejected,rejected,rejected");
                        browser.evaluate("location = '" + admin + "/" + zones + "'");
                        user.sees("body", refusal);
                    });
        } finally {
            site.stop(0);
        }
    }

    @Test
    @Order(99)
    void anUpdateKeepsItsExclusionsAndIsUndoneFromTheHistory() throws IOException {
        String diary = owner.mesh(
                        "share",
                        write("diary", Map.of("day", "first", "pay.csv", "1")),
                        "--as",
                        "diary",
                        "--exclude",
                        "pay.csv")
                .done();
        JobNotice notice = new JobNotice.Status(
                new JobJson("0000f01d", "watch", "<em>diary", true, "1.1", 1, "The disk is not mounted."));
        owner.client()
                .send(FollowApi.askAsWriter(
                        "0000f01d", new WriterMessageJson(WriterCodec.VERSION, WriterCodec.write(notice))));
        visit(owner);
        user.sees("#jobs", "<em>diary", "not mounted", "version 1.1");
        browser.drop(write("diary", Map.of("day", "")));
        user.fill("#share-panel [name=name]", "diary");
        user.sees("#share-panel", "leaves out: pay.csv");
        user.press("#share-panel", "Replace files");
        user.sees("#share-panel", "would remove all");
        user.activate(PageUser.element("#share-panel form summary"));
        browser.evaluate(PageUser.element("[name=force]") + ".click()");
        user.review("replacement");
        user.press("#share-panel", "Replace files");
        user.link();
        assertThat(friend.mesh("get", diary + "/pay.csv", "-o", "-").refused()).contains("no such file");

        user.press("#my-shares", "History of diary");
        user.sees("dialog", "Version 1.2", "30 days");
        user.review("history");
        user.press("dialog", "Restore version 1.1");
        user.press("#question", "Restore");
        user.sees("#details", "Version 1.3");
        user.sees("#details .state:is(.good, .warn)", " ");
        assertThat(friend.mesh("get", diary + "/day", "-o", "-").done()).isEqualTo("first");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aRevokedTicketIsCalledSo() throws IOException {
        friend.client()
                .list(MirrorApi.grants())
                .toList()
                .forEach(it -> friend.mesh("mirror", "revoke", it.grantId()).done());
        visit(owner);
        user.press("nav", "Mirrors");
        user.sees("#my-mirrors", "Has revoked your ticket");
    }
}
