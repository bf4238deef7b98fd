package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.ceremony.CeremonyApi;
import org.nonos.mesh.admin.ceremony.NewCeremonyJson;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;

/** The web page in a real browser, while a capsule is on its way. */
@UsesSharedMesh(last = true)
class PageIT {
    /** Each layer's part of the operator's view shows these words once it has its data. */
    static final Map<String, String> LAYER_TEXTS = Map.of(
            "Gateway",
            "Network",
            "Discovery",
            "This node sends",
            "Trust",
            "Balance",
            "Routing",
            "Circuits from this node",
            "Gossip",
            "link-state",
            "State",
            "in sync");

    /** So small that the fetch is likely to be over before the page looks again. */
    private static final int CAPSULE_BYTES = 500_000;

    @TempDir(cleanup = CleanupMode.NEVER)
    Path profile;

    @Test
    void itShowsTheMeshAndTheCapsulesWay(TestMesh mesh) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        TestNode fetcher = mesh.node(3);
        PublishedJson published = published(mesh, fetcher);
        String id = published.capsule().capsuleId();
        String receiptId = published.receipt().receiptId();
        try (Browser browser = Browser.start(program, profile)) {
            browser.open(fetcher.client().loginUrl() + "#operator");
            PageUser user = new PageUser(browser);
            shows(browser, "document.getElementById('self').textContent", TestMesh.address(fetcher));
            shows(browser, "document.getElementById('live').textContent", "live");
            shows(browser, "document.querySelectorAll('#layers li.up').length", "6");
            shows(browser, "document.querySelectorAll('#processes meter, #disks meter').length", "2");
            user.press("#parts", "State");
            shows(browser, "document.querySelectorAll('svg .node').length", "5");
            shows(browser, "document.querySelectorAll('svg .edge').length >= 10", "true");
            shows(browser, "document.getElementById('capsules').textContent.includes('on-its-way')", "true");
            user.sees("#capsules", "published by");
            assertThat(browser.evaluate("location.href")).doesNotContain("token");

            browser.evaluate("[...document.querySelectorAll('#capsules tr')]"
                    + ".find(row => row.textContent.includes('on-its-way')).querySelector('button').click()");
            shows(browser, "document.querySelectorAll('svg .capsule').length > 0", "true");
            browser.screenshot(Path.of("target", "page.png"));
            shows(
                    browser,
                    "[...document.querySelectorAll('#capsules tr')]"
                            + ".find(row => row.textContent.includes('on-its-way')).textContent.includes('open')",
                    "true");
            shows(browser, "document.querySelector('#transfers .quiet')?.textContent", "1 source");
            browser.screenshot(Path.of("target", "page-after.png"));
            assertThat(fetcher.client()
                            .list(CapsuleApi.list())
                            .filter(capsule -> capsule.name().contains("on-its-way")))
                    .singleElement()
                    .satisfies(capsule ->
                            assertThat(capsule.holders().toString()).doesNotContain(TestMesh.address(fetcher)));

            namesANode(user);
            highlightsACircuit(user);
            user.press("#parts", "State");
            showsAVerifiedReceipt(browser, fetcher, receiptId);
            showsACeremony(browser, mesh, fetcher);
            opensAReceiptByKeyboard(browser, receiptId);
            drawsAThousandNodesApart(browser);
            user.press("#parts", "Trust");

            shows(browser, "document.querySelector('#fares tr')?.cells[1].textContent", "739,101 units");
            drawsAMonthOfEarningsByTheDay(browser);
            keepsTheFocusOnARowThatMoves(browser);
            reviewsEachLayer(user);
            user.press("#parts", "State");

            assertThat(fetcher.client().send(CapsuleApi.show(id)).held()).isTrue();
            assertThat(browser.complaints()).isEmpty();
            assertThat(browser.requested())
                    .isNotEmpty()
                    .allSatisfy(url -> assertThat(url.startsWith("data:")
                                    || "127.0.0.1".equals(URI.create(url).getHost()))
                            .as(url)
                            .isTrue());
            showsAReceiptWithoutItsVerification(browser, receiptId);
        }
    }

    /**
     * A fetch or a reconciliation can store a receipt while gossip still delays its own copy. Until gossip has verified that
     * copy, the node answers the page's request for the verification with 404, which Chromium logs as an error.
     */
    private static void showsAVerifiedReceipt(Browser browser, TestNode node, String receiptId) throws IOException {
        await("gossip has verified the receipt")
                .atMost(TestMesh.LIMIT)
                .ignoreExceptionsInstanceOf(CtlFailure.class)
                .untilAsserted(() -> assertThat(node.client()
                                .send(ReceiptApi.verification(receiptId))
                                .verdict())
                        .isEqualTo("valid"));
        browser.evaluate(receiptButton(browser, receiptId) + ".click()");
        shows(browser, "document.getElementById('receipt').open", "true");
        shows(browser, "document.querySelectorAll('#receipt-proves li').length >= 2", "true");
        shows(browser, "document.getElementById('receipt-not').textContent.includes('code ran')", "true");
        assertThat(browser.evaluate("document.getElementById('receipt-facts').textContent"))
                .contains(receiptId)
                .containsPattern("verified here.+, in [0-9.]+ ms");
        browser.screenshot(Path.of("target", "page-receipt.png"));
        browser.evaluate("document.getElementById('receipt').close()");
    }

    /** Chromium logs the failed request as an error, so this step must follow the check of the browser's log. */
    private static void showsAReceiptWithoutItsVerification(Browser browser, String receiptId) {
        browser.devTools("Network.setBlockedURLs", Map.of("urls", List.of("*/verification")));
        browser.evaluate(receiptButton(browser, receiptId) + ".click()");
        shows(browser, "document.getElementById('receipt').open", "true");
        assertThat(browser.evaluate("document.getElementById('receipt-facts').textContent"))
                .contains(receiptId, "when it was fetched");
    }

    /** Waits until the table lists the receipt among those of other tests, and returns a script that finds its button. */
    private static String receiptButton(Browser browser, String receiptId) {
        String button = "document.querySelector('#receipts [aria-label$=\"" + receiptId.substring(0, 8) + "\"]')";
        String showMore = "document.querySelector('table:has(#receipts) ~ .buttons button')?.click()";
        shows(browser, "(" + showMore + ", " + button + " !== null)", "true");
        return button;
    }

    private static void namesANode(PageUser user) {
        user.press("#parts", "Trust");
        user.sees("#layers", "Score needed for trust");
        shows(
                user.browser(),
                "/trusted( yet)?, \\d\\.\\d{3}/.test(document.getElementById('peers').innerText)",
                "true");
        user.press("#peers", "Why");
        user.submit("#node-name input", "berlin");
        user.sees("#peers", "berlin");
        user.press("#parts", "Routing");
        shows(user.browser(), "document.getElementById('mesh')?.textContent.includes('berlin')", "true");
    }

    private static void highlightsACircuit(PageUser user) throws IOException {
        user.press("#parts", "Routing");
        user.sees("#circuits", "all");
        user.press("#circuits", "Show");
        shows(user.browser(), "document.querySelectorAll('svg .circuit.selected').length", "1");
        user.browser().screenshot(Path.of("target", "page-circuit.png"));
    }

    private static void reviewsEachLayer(PageUser user) throws IOException {
        for (String part : List.of("Overview", "Gateway", "Discovery", "Trust", "Routing", "Gossip", "State")) {
            user.press("#parts", part);
            user.sees("main", LAYER_TEXTS.getOrDefault(part, "Java heap"));
            if (!part.equals("Overview")) {
                user.sees("#purpose", "The " + part.toLowerCase(Locale.ROOT));
            }
            user.review("operator-" + part);
            fitsATelephone(user.browser());
        }
    }

    private static void drawsAThousandNodesApart(Browser browser) {
        browser.evaluate("""
                void Promise.all([import('./libraries.js'), import('./operator/picture.js')]).then(([{ h, render }, { Picture }]) => {
                  const nodes = Array.from({ length: 1000 }, (_, i) => ({ onionAddress: `n${i}`, self: !i, linked: i < 30 }));
                  const circuits = [{ path: ['n29', 'n500', 'n999'], state: 'ready' }];
                  const host = document.createElement('div');
                  render(h(Picture, { topology: { self: 'n0', nodes, circuits, edges: [], transfers: [] } }), host);
                  const marks = [...host.querySelectorAll('svg .node')];
                  const at = marks.map(mark => mark.transform.baseVal[0].matrix);
                  const apart = at.every((a, i) => at.slice(0, i).every(b => Math.hypot(a.e - b.e, a.f - b.f) > 60));
                  window.drawn = [marks.length, apart, marks.some(mark => mark.textContent.startsWith('n999'))].join();
                })""");
        shows(browser, "String(window.drawn)", "37,true,true");
    }

    /** Two hours of the last day make one bar, and relaying at a loss goes below the line with what is spent. */
    private static void drawsAMonthOfEarningsByTheDay(Browser browser) {
        browser.evaluate("""
                void Promise.all([import('./libraries.js'), import('./operator/earnings.js')]).then(([{ h, render }, { Earnings }]) => {
                  const hour = (ago, relaying, seeding, spentOnCircuits) =>
                    ({ fromMillis: Date.now() - ago * 3600000, relaying, seeding, proofs: 0, spentOnCircuits, spentOnProofs: 0 });
                  const host = document.body.appendChild(document.createElement('div'));
                  render(h(Earnings, { hours: [hour(710, -10, 0, 30), hour(5, 100, 0, 0), hour(1, 200, 50, 0)], total: hour(0, 0, 0, 0) }), host);
                  window.bars = ['relaying', 'seeding', 'spent'].map(name => host.querySelector(`#fees-${name}`).getBBox())
                    .map(box => [box.x, box.y, box.y + box.height].map(Math.floor).join(' ')).join();
                  host.remove();
                })""");
        shows(browser, "String(window.bars)", "0 -300 10,29 -350 -300,0 10 40");
    }

    private static void keepsTheFocusOnARowThatMoves(Browser browser) {
        assertThat(browser.resolve("""
                Promise.all([import('./libraries.js'), import('./ui/list.js')]).then(([{ h, render }, { List }]) => {
                  const host = document.body.appendChild(document.createElement('div'));
                  const show = items => render(h(List, { items: [...items], row: key => h('button', { key }, key) }), host);
                  show('abcd');
                  host.querySelector('button').focus();
                  const focused = ['eabcd', 'bcdea', 'abcde'].map(items => (show(items), document.activeElement.textContent));
                  host.remove();
                  return focused.join();
                })""")).isEqualTo("a,a,a");
    }

    /** Neither the page nor a table of its main column has to be scrolled sideways. */
    static void fitsATelephone(Browser browser) {
        browser.resize(390, 2_400);
        shows(
                browser,
                "[document.documentElement, ...document.querySelectorAll('#wide section')]"
                        + ".filter(part => part.scrollWidth > part.clientWidth).map(part => part.innerText)",
                "");
    }

    /** By the keyboard alone, in both schemes. */
    private static void showsACeremony(Browser browser, TestMesh mesh, TestNode starter) throws IOException {
        String waitsFor = TestMesh.address(mesh.node(2));
        starter.client()
                .send(CeremonyApi.start(
                        new NewCeremonyJson("receipt-20", List.of(waitsFor, TestMesh.address(starter)), 30)));
        shows(browser, "document.querySelectorAll('#ceremonies button').length", "1");
        browser.evaluate("document.querySelector('#ceremonies button').focus()");
        browser.press("Enter");
        shows(browser, "document.getElementById('ceremony').open", "true");
        shows(
                browser,
                "document.getElementById('ceremony-next').textContent.startsWith('The ceremony is waiting for')",
                "true");
        shows(browser, "document.querySelectorAll('#ceremony-turns li').length", "4");
        shows(browser, "document.querySelector('#ceremony-turns li.now').title", waitsFor);
        shows(browser, "document.getElementById('ceremony-facts').textContent.includes('none yet')", "true");
        browser.screenshot(Path.of("target", "page-ceremony.png"));
        browser.darken();
        browser.screenshot(Path.of("target", "page-ceremony-dark.png"));
        browser.press("Escape");
        shows(browser, "document.getElementById('ceremony')", "null");
        shows(browser, "document.activeElement === document.querySelector('#ceremonies button')", "true");
    }

    private static void opensAReceiptByKeyboard(Browser browser, String receiptId) throws IOException {
        browser.evaluate("(window.pressed = " + receiptButton(browser, receiptId) + ").focus()");
        browser.press("Enter");
        shows(browser, "document.getElementById('receipt').open", "true");
        browser.screenshot(Path.of("target", "page-receipt-dark.png"));
        browser.press("Enter");
        shows(browser, "document.getElementById('receipt')", "null");
        shows(browser, "document.activeElement === window.pressed", "true");
    }

    @Test
    void itSendsAnOperatorEventAndShowsThoseOfOthersAsText(TestMesh mesh) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        String text = "<em>maintenance</em> &amp; " + "w".repeat(120);
        NodeClient other = mesh.node(2).client();
        other.send(EventApi.send(new NewOperatorEventJson("<em>a</em>", text, null)));
        try (Browser browser = Browser.start(program, Files.createTempDirectory(profile, "operator"))) {
            browser.open(mesh.node(1).client().loginUrl() + "#operator/gossip");
            shows(browser, "document.querySelector('#operator-events p')?.textContent", text);
            shows(browser, "document.querySelectorAll('em').length", "0");

            browser.evaluate("document.getElementById('event-text').value = 'Grüße from the page'");
            browser.evaluate("document.getElementById('event-text').focus()");
            browser.press("Enter");
            shows(browser, "document.querySelector('#operator-events p').textContent", "Grüße from the page");
            shows(browser, "document.getElementById('event-text').value", "");
            browser.screenshot(Path.of("target", "page-events.png"));
            assertThat(browser.complaints()).isEmpty();
        }
    }

    @Test
    void withoutTheTokenItShowsNothingButTheQuestion(TestMesh mesh) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        try (Browser browser = Browser.start(program, Files.createTempDirectory(profile, "stranger"))) {
            browser.open(mesh.node(1).client().url() + "#operator");
            shows(browser, "document.getElementById('login').checkVisibility()", "true");
            assertThat(browser.evaluate("document.querySelectorAll('svg .node').length"))
                    .isEqualTo("0");
            assertThat(browser.evaluate("document.body.innerText")).doesNotContain(".mesh");

            PageUser user = new PageUser(browser);
            user.review("login");
            user.submit("[name=token]", "wrong");
            user.sees("#login", "not this node's admin token");
            user.submit(
                    "[name=token]",
                    Files.readString(mesh.node(1).folder().resolve("gateway/admin-token"))
                            .strip());
            user.sees("#self", TestMesh.address(mesh.node(1)));
            assertThat(browser.evaluate("navigation.entries().map(entry => entry.url).join()"))
                    .isEqualTo(mesh.node(1).client().url() + "#operator");
            assertThatNoUrlHadAToken(browser);
        }
    }

    @Test
    void theAddressForARemoteNodeSignsInWithoutSendingTheTokenInAUrl(TestMesh mesh) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        URI page = mesh.node(1).client().url();
        String address = mesh.node(1).mesh("page", "--url", page).done();
        assertThat(address).startsWith(page + "#token=");

        try (Browser browser = Browser.start(program, Files.createTempDirectory(profile, "remote"))) {
            browser.open(address);
            shows(browser, "document.querySelector('input[type=file]') !== null", "true");
            assertThat(browser.evaluate("location.href")).isEqualTo(page.toString());
            assertThatNoUrlHadAToken(browser);
        }
    }

    @Test
    void aWrongAddressIsExplainedAndASessionCanBeEnded(TestMesh mesh) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        NodeClient client = mesh.node(1).client();
        try (Browser browser = Browser.start(program, Files.createTempDirectory(profile, "leaver"))) {
            PageUser user = new PageUser(browser);
            for (String wrong : List.of("login?token=wrong", "#token=wrong")) {
                browser.open(client.url() + wrong);
                user.sees("#notice", "did not sign you in", "outdated");
                user.press("#notice", "Close");
                shows(browser, "document.getElementById('notice')", "null");
            }
            browser.open(client.loginUrl());
            user.sees("#share-panel", "Drop files");
            String status = browser.resolve("import('./api.js').then(it => it.apiUrl('status'))");
            assertThat(browser.resolve("fetch('" + status + "').then(it => it.status)"))
                    .isEqualTo("200");
            user.press("header", "Sign out");
            user.sees("#login", "needs the node’s token");
            assertThat(browser.resolve("fetch('" + status + "').then(it => it.status)"))
                    .isEqualTo("401");
        }
    }

    @Test
    void sevenWindowsStayLiveAndASilentNodeIsUnmistakable(TestMesh mesh) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        try (Browser browser = Browser.start(program, Files.createTempDirectory(profile, "watcher"))) {
            PageUser user = new PageUser(browser);
            browser.open(mesh.node(1).client().loginUrl() + "#operator");
            shows(browser, "document.getElementById('live').textContent", "live");
            browser.evaluate("void (window.others = [1, 2, 3, 4, 5, 6].map(() => open(location.href, '', 'popup')))");
            shows(
                    browser,
                    "[window, ...others].every(it => it.document.getElementById('live')?.textContent === 'live')",
                    "true");
            assertThat(browser.resolve(
                            "import('./api.js').then(it => fetch(it.apiUrl('status'))).then(it => it.status)"))
                    .isEqualTo("200");
            browser.evaluate("others.forEach(it => it.close())");

            // Each request for the status now times out at once, as it does after 15 seconds with a frozen node.
            browser.evaluate("window.timeout = AbortSignal.timeout;"
                    + " void (AbortSignal.timeout = () => AbortSignal.abort(new DOMException('', 'TimeoutError')))");
            user.sees("#health.alarm", "The node does not answer", "frozen");
            shows(browser, "document.querySelectorAll('#layers .up, #live.good').length", "0");
            browser.evaluate("void (AbortSignal.timeout = timeout)");
            shows(browser, "document.querySelectorAll('#layers .up, #live.good').length", "7");
        }
    }

    private static void assertThatNoUrlHadAToken(Browser browser) {
        assertThat(browser.evaluate("performance.getEntriesByType('resource').map(entry => entry.name).join()"))
                .contains("api/v1/status")
                .doesNotContain("token=");
    }

    private static PublishedJson published(TestMesh mesh, TestNode fetcher) throws IOException {
        byte[] bytes = new byte[CAPSULE_BYTES];
        new Random(3).nextBytes(bytes);
        PublishedJson published = TestMesh.publishCapsule(mesh.node(1), bytes, "on-its-way");
        String id = published.capsule().capsuleId();
        await("the manifest is known")
                .atMost(TestMesh.LIMIT)
                .until(() -> TestMesh.capsuleIds(fetcher).contains(id));
        return published;
    }

    static void shows(Browser browser, String script, String wanted) {
        await(script)
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> assertThat(browser.evaluate("String(" + script + ")"))
                        .as(() -> "with " + browser.complaints())
                        .isEqualTo(wanted));
    }
}
