package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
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
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.admin.rollout.RevisionJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.apps.sharing.zone.reader.ReadLookups;
import org.nonos.mesh.ctl.run.FreePorts;

/**
 * Checks that a form keeps its input and does only what it says, that a question names what will be lost, and that Cancel tells the truth.
 * The mesh is open. The steps build on each other, and those over REST need no browser.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PageFormsIT {
    private static final String LABEL = "stable.shop";
    private static final String FORM = "#release-form";

    @TempDir
    static Path work;

    private TestMesh mesh;
    private TestNode owner;
    private TestNode server;
    private Browser browser;
    private PageUser user;
    private Path site;
    private int port;
    private String diary;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.NEVER) Path profile) throws IOException {
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
        owner = mesh.node(1);
        server = mesh.node(2);
        site = Files.createDirectories(work.resolve("site"));
        if (Browser.program().isPresent()) {
            browser = Browser.start(Browser.program().orElseThrow(), profile);
            user = new PageUser(browser);
        }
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

    private void open(TestNode node, String view) {
        Assumptions.assumeTrue(browser != null, "skipped without Chromium and chromedriver");
        browser.open("about:blank");
        browser.open(node.client().loginUrl() + view);
        user.sees("#health", "Connected");
    }

    private void publish(TestNode node, String version) throws IOException {
        Files.writeString(site.resolve("index.html"), version);
        node.mesh("capsule", "publish", site, "--as", LABEL, "--version-label", version)
                .done();
    }

    private String shareDiary(String text) throws IOException {
        return owner.mesh("share", Files.writeString(work.resolve("day"), text), "--as", "diary")
                .done();
    }

    private Path withSecret() throws IOException {
        Path folder = Files.createDirectories(work.resolve("build"));
        Files.writeString(folder.resolve("index.html"), "test build");
        Files.writeString(folder.resolve(".env"), "PASSWORD=1");
        return folder;
    }

    private RevisionJson latest(String label) {
        return owner.client().send(RolloutApi.history(label)).revisions().getLast();
    }

    private void awaitServed(String text) {
        await(text)
                .atMost(TestMesh.LIMIT)
                .pollInterval(TestMesh.POLL)
                .untilAsserted(() -> assertThat(Typed.other("curl", "-s", "--noproxy", "*", "http://127.0.0.1:" + port)
                                .out())
                        .isEqualTo(text));
    }

    /** Keeps the node's answer to such a request from the page until {@link #releaseAnswer}, as a slow network would. */
    private void holdAnswerTo(String pathEnding) {
        browser.evaluate("""
{
  const real = fetch;
  const gate = Promise.withResolvers();
  window.releaseAnswer = () => { window.fetch = real; gate.resolve(); };
  window.fetch = (url, options) => real(url, options).then(answer => url.endsWith('%s') ? gate.promise.then(() => answer) : answer);
}""".formatted(pathEnding));
    }

    private void releaseAnswer() {
        browser.evaluate("releaseAnswer()");
    }

    private void follow(String link) throws IOException {
        port = FreePorts.tcp();
        server.client()
                .send(FollowApi.put(
                        LABEL,
                        new NewFollowJson(
                                "start",
                                link,
                                null,
                                true,
                                "clock",
                                null,
                                null,
                                null,
                                true,
                                null,
                                true,
                                "web-1",
                                null,
                                String.valueOf(port))));
    }

    @Test
    @Order(1)
    void overRestAFollowKeepsItsLink() throws IOException {
        publish(owner, "1");
        follow(owner.client().send(ZoneApi.show("shop")).link());
        awaitServed("1");
        publish(server, "the server's own zone");

        follow(null);
        publish(owner, "2");

        awaitServed("2");
    }

    @Test
    @Order(2)
    void overRestAnOldReadGivesNeitherReplacedNorWithdrawnFiles() throws IOException {
        diary = shareDiary("first");
        String replaced =
                server.client().send(ReadApi.open(diary, false, false)).readId();
        shareDiary("second");
        String link = owner.mesh("share", work.resolve("day")).done();
        String withdrawn =
                server.client().send(ReadApi.open(link, false, false)).readId();
        owner.mesh("withdraw", link).done();

        RawHttp http = new RawHttp(server);
        await("the lookups are old")
                .pollDelay(Duration.ofMillis(ReadLookups.FRESH_MILLIS + 100))
                .until(() -> true);
        for (String part : List.of("download", "content", "archive", "entries")) {
            assertThat(http.call("GET", "reads/" + replaced + "/" + part, "", "")
                            .status())
                    .as(part)
                    .isEqualTo(409);
            assertThat(http.call("GET", "reads/" + withdrawn + "/" + part, "", "")
                            .status())
                    .as(part)
                    .isEqualTo(410);
        }
        assertThat(server.client().send(ReadApi.progress(withdrawn)).failure()).contains("withdrawn");
    }

    @Test
    @Order(3)
    void theFollowFormOpensWithThePresentOptions() throws IOException {
        open(server, "#releases");
        NewFollowJson before = server.client().send(FollowApi.show(LABEL)).options();
        user.press("#follows", "Follow…");
        user.fill("[name=label]", LABEL);
        user.seesValue("[name=listen]", "127.0.0.1:" + port);
        user.press(FORM, "Cancel");

        user.press("#follows", LABEL);
        user.press("#follow", "Change…");
        user.fill("[name=delay]", "1s..2s");
        user.review("change-follow");
        user.press(FORM, "Save changes");
        user.sees("#follow", "1s to 2s", "Sent to the publisher as web-1");

        assertThat(server.client().send(FollowApi.show(LABEL)).options())
                .usingRecursiveComparison()
                .ignoringFields("delay")
                .isEqualTo(before);
        user.press("#follow", "Stop");
        user.sees("#question", "closes 127.0.0.1:" + port, "options and link", "no more reports");
    }

    @Test
    @Order(4)
    void thePublishFormKeepsItsInputWhileTheFilesChange() throws IOException {
        open(owner, "#releases");
        user.sees("#label", LABEL);
        browser.drop(withSecret());
        user.sees(FORM, ".env", "will be private");
        user.fill("[name=label]", "canary.shop");
        user.fill("[name=version]", "test");
        user.review("publish-private");
        user.toggle("[name=public]");
        user.press("#release-omitted", "Include secrets");
        user.press("#question", "Include secrets");
        user.sees(FORM, "in 2 files", "will be public");
        user.review("publish-public");
        user.press(FORM, "Change");
        user.sees(FORM, "Drop a folder");
        user.review("publish-empty");
        browser.drop(withSecret());
        user.sees(FORM, ".env");
        user.press(FORM, "Publish");

        user.sees("#label", "canary.shop now names version test");
        assertThat(latest("canary.shop").visibility()).isEqualTo("public");
        assertThat(latest(LABEL).version()).isEqualTo("2");
    }

    @Test
    @Order(5)
    void cancelEitherCancelsOrSaysThatItIsTooLate() throws IOException {
        open(owner, "#releases");
        user.press("#labels", LABEL);
        Files.writeString(site.resolve("index.html"), "3");
        browser.drop(site);
        user.sees(FORM, "Change");
        holdAnswerTo("/patches");
        user.submit("[name=version]", "3");
        user.sees(FORM, "Making the update smaller");
        user.press(FORM, "Cancel");
        releaseAnswer();
        user.sees(FORM, "Cancelled", "The label has not moved.");
        assertThat(latest(LABEL).version()).isEqualTo("2");

        holdAnswerTo("/releases");
        user.press(FORM, "Publish");
        user.sees(FORM, "Moving the label");
        browser.press("Escape");
        user.sees(FORM, "It is too late to cancel");
        user.review("too-late");
        releaseAnswer();
        user.sees("#notice", "too late to cancel", LABEL + " now names version 3");
        assertThat(latest(LABEL).visibility()).isEqualTo("private");
    }

    @Test
    @Order(6)
    void anUndoOrAPromotionRefusesAReleaseThatItsFormDidNotShow() throws IOException {
        open(owner, "#releases");
        user.press("#labels", LABEL);
        user.press("#label", "Undo… " + LABEL);
        user.sees(FORM, "from version 3", "to version 2");
        publish(owner, "4");
        user.press(FORM, "Go back");
        user.sees(FORM + " [role=alert]", LABEL);
        user.review("stale-undo");
        assertThat(latest(LABEL).version()).isEqualTo("4");
        user.press(FORM, "Cancel");

        user.sees("#label .figures dd", "4");
        user.press("#label", "Promote…");
        user.seesValue("[name=label]", "canary.shop");
        publish(owner, "5");
        user.press(FORM, "Promote");
        user.sees(FORM + " [role=alert]", LABEL);
        assertThat(latest("canary.shop").version()).isEqualTo("test");
    }

    @Test
    @Order(7)
    void anUndoneReleaseReturnsOnlyWithConsent() throws IOException {
        open(owner, "#releases");
        user.press("#labels", LABEL);
        user.press("#label", "Undo… " + LABEL);
        user.press(FORM, "Go back");
        user.sees("#label", "now names version 4");
        assertThat(user.text("#label .buttons")).doesNotContain("Undo");

        browser.drop(site);
        user.sees(FORM, "Change");
        user.submit("[name=version]", "5");
        user.sees(FORM + " [role=alert]", "tick the box below");
        user.toggle("[name=retry]");
        assertThat(latest(LABEL).version()).isEqualTo("4");
        user.review("retry");
        user.press(FORM, "Publish");
        user.sees("#label", "now names version 5");
    }

    @Test
    @Order(8)
    void releasesAndSharedFilesAreKeptApart() throws IOException {
        open(owner, "#releases");
        user.sees("#labels", LABEL);
        browser.drop(site);
        user.sees(FORM, "Change");
        user.fill("[name=label]", "stable.diary");
        user.submit("[name=version]", "1");
        user.sees(FORM + " [role=alert]", "has shared files");
        user.review("combined");

        open(owner, "#share");
        user.sees("#my-shares", "Releases of canary.shop and stable.shop");
        assertThat(user.text("#my-shares")).doesNotContain(" 0 B");
        browser.drop(site);
        user.fill("#share-panel [name=name]", "shop");
        user.sees("#share-panel", "could read these files");
        user.press("#share-panel", "Create link");
        user.sees("#share-panel [role=alert]", "has releases");
        user.review("release-zone");
        user.press("#my-shares", "Withdraw shop");
        user.sees("#question", "ends the releases of canary.shop and stable.shop", "every server a new link");
        user.review("withdraw-releases");
    }

    @Test
    @Order(9)
    void theShareFormKeepsItsLifetime() throws IOException {
        open(owner, "#share");
        browser.drop(withSecret());
        user.sees("#omitted", ".env");
        browser.evaluate("Object.assign(%s, { value: '3600' }).dispatchEvent(new Event('change'))"
                .formatted(PageUser.element("#share-panel select")));
        user.press("#omitted", "Include secrets");
        user.press("#question", "Include secrets");
        user.sees("#share-panel", "in 2 files");

        assertThat(owner.client().send(ZoneApi.find(user.createLink())).expiresAtMillis())
                .isLessThan(System.currentTimeMillis() + Duration.ofMinutes(61).toMillis());
    }

    @Test
    @Order(10)
    void aShareThatIsCancelledTooLateSaysSo() throws IOException {
        open(owner, "#share");
        browser.drop(site);
        user.sees("#share-panel", "Create link");
        // The page gets the upload's answer only after the user has pressed Cancel.
        browser.evaluate("""
Object.defineProperty(XMLHttpRequest.prototype, 'onload', { set(handler) { window.releaseAnswer = handler; } }), 0""");
        user.press("#share-panel", "Create link");
        user.sees("#my-shares", "site");
        await("the share is committed")
                .atMost(TestMesh.LIMIT)
                .until(() -> owner.client()
                        .list(ZoneApi.list())
                        .noneMatch(it -> it.state().equals("placing")));
        user.press("#share-panel", "Cancel");
        user.sees("#share-panel", "Cancelling");
        releaseAnswer();
        user.sees("#share-panel", "too late to cancel", "Your link to site");
    }

    @Test
    @Order(11)
    void downloadShowsAReplacementBeforeItSavesAnything() throws IOException {
        open(server, "#share");
        user.get(diary);
        user.sees(".found", "6 B");
        shareDiary("the third");
        user.press(".found", "Download");
        user.sees(".found", "has replaced this", "9 B");
        user.review("replaced");
        assertThat(user.download(work, "day")).hasContent("the third");

        owner.mesh("withdraw", diary).done();
        user.press(".found", "Download");
        user.sees("#notice", "Withdrawn");
    }

    @Test
    @Order(12)
    void theQuestionBeforeARemovalPromisesNoOtherCopy() {
        open(owner, "#operator");
        TestMesh.publishCapsule(owner, new byte[] {1}, "only.bin");
        user.press("#parts", "State");
        user.press("#capsules", "Remove only.bin");
        user.sees("#question", "may be the only copy");
        user.press("#question", "Cancel");
        user.press("#capsules", "Remove site.folder.zip");
        user.sees("#question", "It is a release of");
    }

    @Test
    @Order(13)
    void thePromiseOfACopyEndsWithTheCopy() throws IOException {
        open(owner, "#share");
        owner.mesh(
                        "mirror",
                        "use",
                        server.client().send(MirrorApi.invite(10_000_000, "")).ticket())
                .done();
        browser.drop(Files.writeString(work.resolve("mirrored"), "mirrored"));
        user.createLink();
        user.sees("#share-panel", "This machine may be switched off");
        String grant = server.client()
                .list(MirrorApi.grants())
                .filter(it -> it.kind().equals("ticket"))
                .findFirst()
                .orElseThrow()
                .grantId();

        server.mesh("mirror", "revoke", grant).done();
        seesAfterRefresh("Your ticket has been revoked");
        server.mesh("mirror", "revoke", grant, "--purge").done();
        seesAfterRefresh("Online while this node runs");
        assertThat(user.text("#share-panel")).doesNotContain("may be switched off");
    }

    @Test
    @Order(14)
    void aPublicReleaseCountsAServerOnlyOnceItIsAccepted() throws IOException {
        open(owner, "#releases");
        Files.writeString(site.resolve("index.html"), "6");
        owner.mesh("capsule", "publish", site, "--as", LABEL, "--version-label", "6", "--public")
                .done();
        user.press("#labels", LABEL);
        user.sees("#unaccepted", "web-1", "Up to date");
        user.sees("#progress", "This release is public");
        browser.evaluate(PageUser.element("#unaccepted") + ".scrollIntoView()");
        user.review("unaccepted");
        user.press("#unaccepted", "Accept web-1");
        user.review("accept");
        user.press("#question", "Accept");
        user.sees("#progress", "1 of 1");
    }

    @Test
    @Order(15)
    void aPromotionDoesNotReplaceAReleaseThatItsFormDidNotShow() throws IOException {
        publishFile("canary.desk", "tried");
        publishFile("stable.desk", "old");
        open(owner, "#releases");
        user.press("#labels", "canary.desk");
        user.sees("#label", "canary.desk");
        user.press("#label", "Promote…");
        user.fill("[name=label]", "stable.desk");
        user.sees(FORM, "old");
        publishFile("stable.desk", "urgent");
        user.press(FORM, "Promote");

        user.sees(FORM + " [role=alert]", "stable.desk");
        assertThat(latest("stable.desk").version()).isEqualTo("urgent");
    }

    private void publishFile(String label, String version) throws IOException {
        Path file = Files.writeString(work.resolve("Desk-Notes.txt"), version);
        owner.mesh("capsule", "publish", file, "--as", label, "--version-label", version)
                .done();
    }

    @Test
    @Order(16)
    void aLinkOffersItsLabelsAndAPartOfANameFindsACapsule() {
        open(server, "#share");
        user.get(owner.client().send(ZoneApi.find("desk")).link());
        user.sees("#get-panel", "Choose one of them");
        user.press("#get-panel", "stable");
        user.sees("#get-panel", "Desk-Notes.txt");

        open(owner, "#operator");
        user.press("#parts", "State");
        user.sees("#capsules", "only.bin");
        user.fill("[name=name][type=search]", "desk-no");
        PageIT.shows(browser, PageUser.element("#capsules") + ".innerText.includes('only.bin')", "false");
        user.sees("#capsules", "Desk-Notes.txt");
    }

    @Test
    @Order(17)
    void aZipFileThatWrapsItsSiteNeedsConsent() throws IOException {
        Path wrapped = work.resolve("wrapped.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(wrapped))) {
            zip.putNextEntry(new ZipEntry("site/index.html"));
        }
        open(owner, "#releases");
        user.sees("#labels", LABEL);
        browser.drop(wrapped);

        user.sees(FORM, "has its site inside the folder site");
        user.seesValue("[name=wrapped]:invalid", "on");
    }

    @Test
    @Order(18)
    void aSignOutInAnotherTabClosesAnOpenDialog() {
        open(owner, "#releases");
        user.press("#labels", LABEL);
        user.press("#label", "Link");
        user.sees("#details", "mesh:");
        browser.evaluate("void (window.other = open(location.href, '', 'popup'))");
        PageIT.shows(browser, "other.document.querySelector('header')?.innerText.includes('Sign out')", "true");
        browser.evaluate(
                "[...other.document.querySelectorAll('header button')].find(it => it.innerText.includes('Sign out')).click()");

        user.sees("#login", "needs the node’s token");
        assertThat(user.text("body")).doesNotContain("mesh:");
    }

    /** The page asks the mirrors only twice a minute, and whenever it becomes visible. */
    private void seesAfterRefresh(String text) {
        await(text).atMost(TestMesh.LIMIT).pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> {
            browser.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
            assertThat(user.text("#share-panel")).contains(text);
        });
    }
}
