package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.zone.ZoneLink;

/** Links that a phone opens through Caddy and nginx, after their owner was killed. The steps build on each other. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Weight(Weight.HEAVY)
class WebLinkIT {
    private static final String NOTE = "Meet at the lighthouse at seven.\nBring <b>warm</b> clothes.";
    private static final String MARKUP = "<svg xmlns='http://www.w3.org/2000/svg' onload='top.shown=1'></svg>";
    private static final String LARGE = "Raw scans.bin";

    private static final FileTime WRITTEN = FileTime.from(Instant.parse("2025-06-01T12:00:01Z"));

    @TempDir
    static Path work;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Map<String, String> endedLinks = new LinkedHashMap<>();
    private TestNode owner;
    private TestNode mirror;
    private FaultyRelay relay;
    private WebProxy caddy;
    private Browser phone;
    private PageUser user;
    private Path shared;
    private Path proxies;
    private String link;
    private String album;
    private String cards;
    private String grant;

    private <T extends AutoCloseable> T keep(T resource) {
        started.push(resource);
        return resource;
    }

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.NEVER) Path profile) throws IOException {
        Assumptions.assumeTrue(
                Browser.program().isPresent()
                        && Stream.of("bin/caddy", "sbin/nginx", "bin/zbarimg", "bin/unzip")
                                .allMatch(it -> Files.exists(Path.of("/usr", it))),
                "skipped without Chromium, Caddy, nginx, zbar-tools and unzip");
        int publicPort = FreePorts.tcp();
        int listenerPort = FreePorts.tcp();
        TestMesh mesh = keep(TestMesh.of(2)
                .allProcesses()
                .settings(number -> number == 1
                        ? List.of()
                        : List.of(
                                "--mesh.gateway.web.url=https://localhost:" + publicPort,
                                "--mesh.gateway.web.contact=abuse@example.org",
                                "--mesh.gateway.web.port=" + listenerPort))
                .start());
        mesh.awaitLinked();
        owner = mesh.node(1);
        mirror = mesh.node(2);
        assertThat(mirror.mesh("doctor").done()).contains("does not answer from here");
        relay = keep(new FaultyRelay(listenerPort));
        proxies = Files.createDirectory(work.resolve("proxies"));
        caddy = keep(WebProxy.caddy(proxies, publicPort, relay.port()));
        phone = keep(Browser.start(Browser.program().orElseThrow(), profile, "--ignore-certificate-errors"));
        phone.resize(390, 780);
        user = new PageUser(phone);
        writeFiles();
    }

    private void writeFiles() throws IOException {
        shared = Files.createDirectory(work.resolve("holiday"));
        Path more = Files.createDirectory(shared.resolve("Postcards"));
        for (String name : List.of("<img src=x onerror=shown=1>.html", "a.svg", "b.png", "c\u202egpj.exe")) {
            Files.writeString(more.resolve(name), MARKUP);
        }
        Files.writeString(shared.resolve("Itinerary.txt"), NOTE);
        Files.setLastModifiedTime(shared.resolve("Itinerary.txt"), WRITTEN);
        Files.copy(Path.of("src/test/resources/minute.webm"), shared.resolve("Harbour.webm"));
        BufferedImage picture = new BufferedImage(768, 512, BufferedImage.TYPE_INT_RGB);
        for (int i = 0; i < 768 * 512; i++) {
            picture.setRGB(i % 768, i / 768, (i / 1_536 << 16) + 0x7090);
        }
        ImageIO.write(picture, "png", shared.resolve("Sunset.png").toFile());
        // Above the size up to which the reader saves from memory.
        byte[] large = new byte[24_000_000];
        new Random(1).nextBytes(large);
        Files.write(shared.resolve(LARGE), large);
    }

    /** The cards are too many to be listed whole. */
    private void shareAlbumAndCards() throws IOException {
        Photos.writeAlbum(work.resolve("Lisbon trip"));
        album = owner.mesh("share", work.resolve("Lisbon trip"), "--web").done();
        Path many = Files.createDirectory(work.resolve("Cards"));
        for (int i = 1_000; i < 7_100; i++) {
            Files.createFile(many.resolve("card " + i + ".txt"));
        }
        cards = owner.mesh("share", many, "--web").done();
    }

    @AfterEach
    void repair() {
        relay.after(0, FaultyRelay.Fault.NONE);
    }

    @AfterAll
    void stop() throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    private void open(String url, String heading) {
        phone.open("about:blank");
        phone.open(url);
        user.sees("h1", heading);
    }

    private void review(String view) throws IOException {
        user.review("web-" + view);
        phone.resize(390, 780);
    }

    /** Returns the folder of this download. */
    private Path pressSave() throws IOException {
        Path folder = Files.createTempDirectory(work, "downloads");
        phone.saveDownloadsIn(folder);
        user.press("main", "Save");
        return folder;
    }

    private Path awaitSaved(Path file) {
        user.sees("#download", "verified");
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> assertThat(file).isNotEmptyFile());
        return file;
    }

    private static void awaitDiscarded(Path folder) {
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> assertThat(folder).isEmptyDirectory());
    }

    /** Returns with a part of the file on disk. */
    private Path saveUntilAnOutage() throws IOException {
        open(link + "/Raw%20scans.bin", LARGE);
        relay.after(9_000_000, FaultyRelay.Fault.OUTAGE);
        Path folder = pressSave();
        user.sees(".bars", "keeps trying", "MB of 24 MB");
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> assertThat(folder).isNotEmptyDirectory());
        return folder;
    }

    @Test
    @Order(1)
    void theCommandsNeedBothConsentsAndWarn() {
        Path note = shared.resolve("Itinerary.txt");
        assertThat(owner.mesh("mirror", "invite", "--quota", "1G", "--web").refused())
                .contains("mesh.gateway.web.url");
        assertThat(owner.mesh("share", note, "--web").refused()).contains("mesh mirror invite --web");
        assertThat(owner.client().list(ZoneApi.list())).isEmpty();
        assertThat(mirror.mesh("doctor").done()).contains("no certificate that this machine trusts");

        owner.mesh(
                        "mirror",
                        "use",
                        mirror.mesh("mirror", "invite", "--quota", "1G", "--web")
                                .done())
                .done();
        grant = mirror.client().list(MirrorApi.grants()).toList().getFirst().grantId();
        Typed share = owner.mesh("share", note, "--web");
        assertThat(share.done()).startsWith(caddy.url() + "#mesh:");
        assertThat(share.err()).contains("not anonymous", "steals the key");
        mirror.mesh("get", share.done(), "-o", work.resolve("copy")).done();
        assertThat(work.resolve("copy")).hasContent(NOTE);
        open(share.done(), "Itinerary.txt");

        assertThat(owner.mesh("zone", "show", share.done(), "--no-web").done()).doesNotContain("https:");
        open(share.done(), "does not know this link");
        owner.mesh("zone", "show", share.done(), "--web").done();
        String expiring = owner.mesh("share", note, "--web").done();
        owner.mesh("zone", "renew", expiring, "--for", "5s").done();
        owner.mesh("withdraw", share.done()).done();
        open(share.done(), "withdrawn");
        endedLinks.put(expiring, "expired");
        endedLinks.put(caddy.url() + "#" + owner.mesh("share", note).done(), "does not know this link");
        await().atMost(TestMesh.LIMIT)
                .until(() ->
                        owner.client().send(ZoneApi.find(expiring)).expiresAtMillis() < System.currentTimeMillis());
    }

    @Test
    @Order(2)
    void aPhoneOpensTheQrCodeOfTheNodesPageAfterTheOwnerIsKilled(@TempDir(cleanup = CleanupMode.NEVER) Path profile)
            throws Exception {
        try (Browser laptop = Browser.start(Browser.program().orElseThrow(), profile)) {
            PageUser sender = new PageUser(laptop);
            laptop.open(owner.client().loginUrl());
            sender.sees("#share-panel", "Drop files");
            laptop.drop(shared);
            sender.createLink();
            sender.press("#share-panel", "For browsers");
            sender.sees("#question", "steals the key");
            sender.press("#question", "Make browser link");
            PageIT.shows(laptop, "document.querySelectorAll('#details .qr').length", "1");
            sender.review("web-link");
        }
        shareAlbumAndCards();
        owner.process().kill();
        link = Typed.other("zbarimg", "-q", "--raw", "target/view-web-link-light.png")
                .done()
                .lines()
                .filter(it -> it.startsWith("https:"))
                .findFirst()
                .orElseThrow();

        open(link, "holiday");
        user.sees("main", "Harbour.webm", "Itinerary.txt", "Postcards", "24 MB", "1 picture");
        user.activate(PageUser.element("summary"));
        user.sees("footer", "not anonymous", "could change this page to read them", "abuse@example.org");
        review("folder");
    }

    @Test
    @Order(3)
    void itShowsPicturesAndTextAndSeeksInVideo() throws IOException {
        user.press(".grid", "Sunset.png");
        PageIT.shows(phone, "document.querySelector('.original').naturalWidth", "768");
        review("picture");
        user.press(".viewer", "Previous");
        PageIT.shows(
                phone,
                "(video = document.querySelector('video')).duration > 55 && video.src.includes('/stream/')",
                "true");
        phone.resolve("(video.currentTime = 50, video.play())");
        PageIT.shows(phone, "video.currentTime > 50.2 && video.played.start(0) >= 50", "true");
        review("video");
        user.press(".viewer", "Close");
        user.press("main", "Itinerary.txt");
        user.sees("pre", NOTE);
        review("text");
    }

    @Test
    @Order(4)
    void photosAreAGridWithAViewer() throws IOException {
        AlbumVisitor visitor = new AlbumVisitor(phone, user);
        open(album, "Lisbon trip");
        visitor.seesThumbnailsOfTheFirstScreenOnly();
        visitor.swipesAndReturnsToTheSamePlace();
        phone.open("about:blank");
        phone.open(album + "/Odd/bare.JPG");
        visitor.stepsThroughOddPicturesByKeyboard();
    }

    @Test
    @Order(4)
    void aHugeFolderIsShownInPages() throws IOException {
        open(cards, "Cards");
        user.press("main", "Next page");
        user.sees("li", "card 1120.txt");
        user.submit("input", "card 7095");
        user.press("ul", "card 7096.txt");
        user.press("nav", "Cards");
        user.sees("li", "card 7095.txt");
        review("pages");
        user.press("main", "First page");
        user.sees("li", "card 1000.txt");
    }

    @Test
    @Order(4)
    void anAppsBrowserGetsAdviceAndIsNotToldThatAFileWasSaved() throws IOException {
        Map<String, String> browserByAgent = Map.of(
                "Mozilla/5.0 (Linux; Android 15; wv) Version/4.0 Chrome/140.0.0.0 Mobile Safari/537.36", "Chrome",
                "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148", "Safari");
        try {
            for (Map.Entry<String, String> app : browserByAgent.entrySet()) {
                phone.devTools("Emulation.setUserAgentOverride", Map.of("userAgent", app.getKey()));
                open(link + "/Itinerary.txt", "Itinerary.txt");
                pressSave();
                user.sees("#download", "cannot save files", app.getValue(), "Copy link");
                user.press("#download", "Try anyway");
                user.sees("#download", "may not have saved", app.getValue());
            }
        } finally {
            phone.devTools("Emulation.setUserAgentOverride", Map.of("userAgent", ""));
        }
    }

    @Test
    @Order(4)
    void aLinkWithAnEscapedNumberSignOpensAndWarns() {
        String note = album + "/Odd/notes.txt";
        for (String escaped : List.of(
                note.replace("#", "%23"), caddy.url() + URLEncoder.encode(note.substring(note.indexOf('#')), UTF_8))) {
            open(escaped, "notes.txt");
            user.sees("main", "its key was sent to localhost", "Tram 28");
            assertThat(phone.evaluate("location.href")).isEqualTo(note);
        }
    }

    @Test
    @Order(4)
    void namesStayTextAndMarkupIsOnlyDownloaded() throws IOException {
        open(link + "/Postcards", "Postcards");
        user.sees("ul", "c\ufffdgpj.exe");
        user.press("ul", "<img src=x");
        user.sees("main", "not shown here");
        user.press("main", "Next");
        user.sees("main", "a.svg", "not shown here");
        assertThat(awaitSaved(pressSave().resolve("a.svg"))).hasContent(MARKUP);
        review("saved");
        assertThat(user.text("#download")).doesNotContainIgnoringCase("complete");
        user.press("nav", "Postcards");
        user.press("ul", "b.png");
        user.sees("main", "cannot show this picture");
        assertThat(phone.evaluate("typeof shown")).isEqualTo("undefined");
    }

    @Test
    @Order(5)
    void aZipArrivesThroughNginxOverConnectionsThatBreak() throws IOException {
        try (WebProxy nginx = WebProxy.nginx(proxies, FreePorts.tcp(), relay.port())) {
            open(link.replace(caddy.url(), nginx.url()), "holiday");
            relay.after(3_000_000, FaultyRelay.Fault.CUT);
            Path zip = awaitSaved(pressSave().resolve("holiday.zip"));

            assertThat(relay.cuts).hasValueGreaterThan(5);
            Typed.other("env", "LC_ALL=C.UTF-8", "unzip", "-q", zip, "-d", zip.getParent())
                    .done();
            Path unzipped = zip.resolveSibling("holiday");
            assertThat(Files.getLastModifiedTime(unzipped.resolve("Itinerary.txt")))
                    .isEqualTo(WRITTEN);
            user.sees("#download", "complete and verified");
            Path report = unzipped.resolve("RENAMED.txt");
            List<String> renamed = Files.readAllLines(report);
            assertThat(renamed).hasSize(2);
            String[] paths = renamed.getLast().split(" -> ");
            Files.move(unzipped.resolve(paths[1]), unzipped.resolve(paths[0]));
            Files.delete(report);
            Typed.other("diff", "-r", shared, unzipped).done();
        }
    }

    @Test
    @Order(6)
    void aDownloadContinuesAfterAnOutage() throws IOException {
        Path folder = saveUntilAnOutage();
        review("progress");
        // A headless browser has no screen to keep on, so a stand-in counts the locks.
        phone.evaluate("locks = 0, navigator.wakeLock.request = async () => (locks++, {release: () => locks--})");
        phone.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
        PageIT.shows(phone, "locks", "1");
        repair();
        assertThat(Files.mismatch(awaitSaved(folder.resolve(LARGE)), shared.resolve(LARGE)))
                .isNegative();
        PageIT.shows(phone, "locks", "0");
    }

    @Test
    @Order(7)
    void anAlteredCancelledOrAbandonedDownloadLeavesNoFile() throws IOException {
        Path altered = saveUntilAnOutage();
        relay.after(0, FaultyRelay.Fault.ALTER);
        user.sees("#download", "not saved", "altered");
        awaitDiscarded(altered);
        review("altered");

        repair();
        Path cancelled = saveUntilAnOutage();
        user.press("#download", "Cancel");
        user.sees("#download", "cancelled");
        awaitDiscarded(cancelled);

        repair();
        Path abandoned = saveUntilAnOutage();
        phone.open("about:blank");
        awaitDiscarded(abandoned);
    }

    @Test
    @Order(8)
    void eachKindOfBadLinkHasItsMessage() throws IOException {
        endedLinks.forEach(this::open);
        open(caddy.url(), "has no key");
        open(link + "/Suns", "no such file");
        open(link.substring(0, 60), "cut off");
        review("cut-off");
        mirror.mesh("mirror", "web", grant, "1M").done();
        open(link, "traffic for this month is used up");
        assertThat(mirror.mesh("doctor").done()).contains("used up its traffic");
        mirror.mesh("mirror", "web", grant, "off").done();
        open(link, "does not know this link");
        mirror.mesh("mirror", "web", grant, "1G").done();
    }

    @Test
    @Order(9)
    void noRequestLogOrDiskOfTheServerHasAKeyNameOrContent() throws IOException {
        List<byte[]> seen = new ArrayList<>(List.of(relay.requests.toByteArray()));
        try (Stream<Path> ofMirror = Files.walk(mirror.folder());
                Stream<Path> ofProxies = Files.walk(proxies)) {
            for (Path file : Stream.concat(ofMirror, ofProxies)
                    .filter(Files::isRegularFile)
                    .toList()) {
                seen.add(Files.readAllBytes(file));
            }
        }
        String address =
                ZoneLink.parse(link).asOptional().orElseThrow().address().secretText();
        byte[] secret =
                Arrays.copyOfRange(Base32.decode(address + "a").asOptional().orElseThrow(), 20, 36);

        assertThat(relay.requests.toString(UTF_8))
                .contains("/packs/", "X-Forwarded-For")
                .doesNotContain("/stream/");
        assertThat(List.of(
                        address.substring(32, 56),
                        HexFormat.of().formatHex(secret),
                        "Itinerary",
                        "Postcards",
                        "scans.bin",
                        "holiday",
                        "Lisbon",
                        "lighthouse"))
                .noneMatch(it -> Needles.holds(it, seen));
        assertThat(List.of(secret, Arrays.copyOfRange(Files.readAllBytes(shared.resolve(LARGE)), 500_000, 500_016)))
                .noneMatch(it -> Needles.holds(it, seen));
        assertThat(phone.requested()).allMatch(it -> it.matches("(?s)((blob:)?https://localhost:|data:).*"));
        assertThat(mirror.process().log()).doesNotContain("ERROR", "/v1/zones");
    }

    @Test
    @Order(10)
    void denyingTheReportedIdEndsARunningDownload() throws IOException {
        Path folder = saveUntilAnOutage();
        mirror.mesh("deny", phone.evaluate("document.querySelector('footer code').textContent"))
                .done();
        repair();
        user.sees("#download", "not saved", "does not know this link");
        awaitDiscarded(folder);
    }
}
