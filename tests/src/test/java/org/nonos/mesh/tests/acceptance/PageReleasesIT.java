package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.rollout.RevisionJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.rollout.RolloutJson;
import org.nonos.mesh.ctl.MeshCtl;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.protocol.realm.RealmKeys;

/** Node 1 publishes from its page, and node 2 follows from its own. Their mesh is closed. */
class PageReleasesIT {
    private static final String LABEL = "stable.shop";
    private static final String FORM = "#release-form";
    private static final String MARKUP = "<em>1</em>" + "w".repeat(50);

    @TempDir
    Path work;

    private int port;
    private TestNode publisher;
    private TestNode server;
    private Browser browser;
    private PageUser user;
    private Path site;

    @Test
    void aReleaseIsPublishedFollowedPromotedAndUndone() throws IOException {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        site = work.resolve("site");
        port = FreePorts.tcp();
        for (String name :
                List.of("index.html", "favicon.ico", "a/b", "a.txt", "a-z/Grüße", "\uFF21", "\uD83D\uDE00", ".env")) {
            Files.createDirectories(site.resolve(name).getParent());
            Files.writeString(site.resolve(name), "one");
        }
        String key = RealmKeys.generate(new SecureRandom());
        Files.writeString(work.resolve("realm-1"), RealmKeys.generate(new SecureRandom()) + "\n" + key);
        Files.writeString(work.resolve("realm-2"), key);
        try (TestMesh mesh = TestMesh.of(2)
                        .settings(number -> List.of("--mesh.realm-key-file=" + work.resolve("realm-" + number)))
                        .start();
                Browser started = Browser.start(
                        program, Files.createTempDirectory(Path.of("target").toAbsolutePath(), "browser"))) {
            mesh.awaitLinked();
            publisher = mesh.node(1);
            server = mesh.node(2);
            browser = started;
            user = new PageUser(browser);

            aFolderBecomesTheSameCapsuleAsWithTheCommand();
            theServerFollowsOnAPort();
            theReadOnlyTokenSeesTheFollowButChangesNothing();
            aCanaryIsPromoted();
            assertThat(browser.complaints()).isEmpty();
            aShrunkReleaseNeedsConsentAndItsFailureShows();
            anUndoRestoresTheChosenRevision();
            anApprovedReleaseCanOnlyBeUndoneWithApproval();
            aLargeFleetCanBeSearched();
            theOperatorSeesVersionsEventsAndKeys();
        }
    }

    private void aFolderBecomesTheSameCapsuleAsWithTheCommand() throws IOException {
        open(publisher);
        user.sees(".releases", "has published no release", "follows no label");
        browser.drop(site);
        user.sees(FORM, ".env", "Every node with this mesh’s key");
        user.fill("[name=label]", LABEL);
        user.submit("[name=version]", MARKUP);
        user.sees("#label", "now names version " + MARKUP);

        Files.delete(site.resolve(".env"));
        publisher
                .mesh("capsule", "publish", site, "--as", LABEL, "--version-label", MARKUP)
                .done();
        assertThat(revisions()).hasSize(1);
    }

    private void theServerFollowsOnAPort() {
        user.press("#label", "Link");
        user.sees("#details", "mesh:", "needs the realm key");
        String link = user.text("#details code");
        open(server);
        user.press("#follows", "Follow…");
        user.fill("[name=label]", LABEL);
        user.fill(FORM + " [name=link]", link);
        browser.evaluate(PageUser.element("[name=report]") + ".click()");
        user.submit("[name=listen]", String.valueOf(port));
        user.sees("#follow", "Up to date", MARKUP, String.valueOf(port));
        awaitServed("one");

        // The dialog of a slow lookup has the same address as the tab of a quick one.
        browser.evaluate("void (window.open = url => { window.opened = url; })");
        user.press("#follow", "Open " + LABEL);
        String url = "(window.opened ?? document.querySelector('#details a')?.href)";
        PageIT.shows(browser, url + "?.includes('.localhost:')", "true");
        browser.open(browser.evaluate(url));
        user.sees("body", "one");
    }

    private void theReadOnlyTokenSeesTheFollowButChangesNothing() throws IOException {
        String token =
                Files.readString(server.folder().resolve("gateway/read-token")).strip();
        browser.open(server.client().url() + "login?token=" + token + "#releases");
        user.sees(".releases", "read-only", "Up to date");
        PageIT.shows(browser, "document.querySelectorAll('main button:not(.row)').length", "0");
        assertThat(browser.complaints()).isEmpty();
    }

    private void aCanaryIsPromoted() throws IOException {
        open(publisher);
        user.sees("#progress", "1 of 1", MARKUP);
        Files.writeString(site.resolve("index.html"), "two");
        publisher
                .mesh("capsule", "publish", site, "--as", "canary.shop", "--version-label", "2")
                .done();
        user.sees("#labels", "canary.shop");
        assertThat(user.text("#label h2")).isEqualTo(LABEL);
        user.press("#labels", "canary.shop");
        user.press("#label", "Promote… canary.shop");
        user.fill("[name=label]", LABEL);

        // The view changes behind the form, which must keep its text and the focus.
        publisher.mesh("rollout", "promote", "canary.shop", "beta.shop").done();
        user.sees("#labels", "beta.shop");
        browser.press("Enter");
        user.sees("#label", LABEL + " now names version 2");
        awaitServed("two");
        assertThat(publisher.client().list(RolloutApi.list()).map(RolloutJson::name))
                .containsExactly("beta.shop", "canary.shop", LABEL);
    }

    private void aShrunkReleaseNeedsConsentAndItsFailureShows() throws IOException {
        user.press("#labels", "Publish…");
        user.sees(FORM, "Drop a folder");
        browser.choose("release-files", site.resolve("a.txt"));
        user.sees(FORM, "a.txt", "Change");
        user.submit("[name=version]", "3");
        user.sees(FORM + " [role=alert]", "only 1 file");
        assertThat(revisions()).hasSize(2);
        assertThat(browser.accessibilityViolations()).isEmpty();

        browser.evaluate(PageUser.element("[name=allowShrink]") + ".click()");
        user.press(FORM, "Publish");
        user.sees("#progress", "0 of 1", "1 failed");
        assertThat(publisher
                        .client()
                        .send(CapsuleApi.show(revisions().getLast().capsuleId()))
                        .name())
                .isEqualTo("a.txt");
    }

    private void anUndoRestoresTheChosenRevision() {
        user.press("#revisions", "Go back to revision 1");
        user.press(FORM, "Go back");
        user.sees("#revisions", "Restored from revision 1", "Promoted from canary.shop");
        awaitServed("one");
    }

    private void anApprovedReleaseCanOnlyBeUndoneWithApproval() throws IOException {
        offline("key", work.resolve("my.key"));
        offline("key", work.resolve("other.key"));
        offline(
                "policy",
                "--threshold",
                "1",
                work.resolve("my.key.pub"),
                work.resolve("other.key.pub"),
                "-o",
                work.resolve("policy"));
        Path approval = approve("4");
        browser.drop(site);
        user.sees(FORM, "Approval files", "Change");
        browser.choose("approval-files", approval);
        user.press(FORM, "Publish");
        user.sees("#label", "now names version 4", "1 of 2 maintainers", "approved:");

        user.press("#revisions", "Go back to revision 2");
        user.press(FORM, "Go back");
        user.sees(FORM + " [role=alert]", "mesh approval request");
        browser.screenshot(Path.of("target", "page-refusal.png"));
        browser.choose("approval-files", approve("2"));
        user.press(FORM, "Go back");
        user.sees("#label", "now names version 2", "approved:");
        assertThat(user.text("#labels")).doesNotContain("approvals");
    }

    private Path approve(String version) {
        Path request = work.resolve("request-" + version);
        Path approval = work.resolve("approval-" + version);
        publisher
                .mesh(
                        "approval",
                        "request",
                        site,
                        "--as",
                        LABEL,
                        "--version-label",
                        version,
                        "--policy",
                        work.resolve("policy"),
                        "-o",
                        request)
                .done();
        offline("sign", request, site, "--key", work.resolve("my.key"), "-o", approval);
        return approval;
    }

    private static void offline(Object... words) {
        String[] command = Stream.concat(Stream.of("approval"), Stream.of(words))
                .map(String::valueOf)
                .toArray(String[]::new);
        StandardStreams.capture(() -> MeshCtl.run(command)).done();
    }

    private void aLargeFleetCanBeSearched() throws IOException {
        browser.evaluate(Files.readString(Path.of("src/test/resources/page/large-fleet.js")));
        user.sees(".releases", "6 of 1,000", "8 of 100", "797 up to date");
        user.sees("#servers tr", "Failed");
        PageIT.shows(browser, "document.querySelectorAll('em').length", "0");
        user.review("releases");
        user.fill("#progress input", "web-42");
        user.sees("#progress", "6 of 11");
    }

    private void theOperatorSeesVersionsEventsAndKeys() throws IOException {
        user.press("nav", "Operator");

        user.sees("#events", "This node published");
        user.sees("#layers", "Usable entry relays");
        user.press("#parts", "State");
        user.sees("#capsules", "folder.zip 2", revisions().getLast().capsuleId().substring(0, 8));
        PageIT.fitsATelephone(browser);
        user.press("#parts", "Gateway");
        user.sees("#realm", "1 node still lacks", TestMesh.address(server).substring(0, 8));
        browser.screenshot(Path.of("target", "page-closed.png"));
        PageIT.fitsATelephone(browser);
    }

    private void open(TestNode node) {
        browser.open(node.client().loginUrl() + "#releases");
    }

    private List<RevisionJson> revisions() {
        return publisher.client().send(RolloutApi.history(LABEL)).revisions();
    }

    private void awaitServed(String text) {
        await(text)
                .atMost(TestMesh.LIMIT)
                .pollInterval(TestMesh.POLL)
                .untilAsserted(() -> assertThat(Typed.other("curl", "-s", "--noproxy", "*", "http://127.0.0.1:" + port)
                                .out())
                        .isEqualTo(text));
    }
}
