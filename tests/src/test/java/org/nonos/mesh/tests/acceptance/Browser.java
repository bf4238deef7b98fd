package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.run.FreePorts;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A headless Chromium with a profile of its own, driven by Selenium. */
final class Browser implements AutoCloseable {

    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Warns at each start that its typed DevTools bindings, which we do not use, are missing. The field keeps the level alive. */
    private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

    static {
        SELENIUM.setLevel(Level.SEVERE);
    }

    private final ChromeDriver driver;
    // The driver hands out each log entry once.
    private final List<String> requested = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    /** The browser's program; empty unless both it and chromedriver are on the path. */
    static Optional<String> program() {
        return onPath("chromedriver")
                .flatMap(_ ->
                        NAMES.stream().flatMap(name -> onPath(name).stream()).findFirst())
                .map(Path::toString);
    }

    private static Optional<Path> onPath(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** @param profile an empty folder */
    static Browser start(String program, Path profile, String... flags) throws IOException {
        ChromeOptions options = new ChromeOptions()
                .setBinary(program)
                .addArguments(
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--disable-dev-shm-usage",
                        // Pages of the browser's own toolbar, which nobody sees here, are half the cost of a start.
                        "--disable-features=InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,WebUIOmniboxPopup,WebUIReloadButton",
                        // The browser's own services reach nobody. Names that go to a SOCKS proxy are not resolved
                        // here.
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE *.localhost, EXCLUDE 127.0.0.1",
                        // Otherwise keys are dropped until a new page's first frame is on the screen.
                        "--allow-pre-commit-input",
                        "--window-size=1400,1000",
                        "--user-data-dir=" + profile)
                .addArguments(flags);
        options.setScriptTimeout(TestMesh.LIMIT);
        // Opens a blank page in place of the new-tab page, whose requests would count as ours.
        options.setExperimentalOption(
                "prefs", Map.of("session.restore_on_startup", 4, "session.startup_urls", List.of("about:blank")));
        options.setCapability(ChromeOptions.LOGGING_PREFS, Map.of(LogType.BROWSER, "ALL", LogType.PERFORMANCE, "ALL"));
        // Given the driver's path, Selenium does not run Selenium Manager, which would download one.
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(onPath("chromedriver").orElseThrow().toFile())
                .usingPort(FreePorts.tcp())
                .withTimeout(TestMesh.LIMIT)
                .build();
        return new Browser(new ChromeDriver(service, options));
    }

    void open(String url) {
        driver.get(url);
    }

    /** A script's value, as text; empty if it throws. Unlike executeScript, this runs it in the page's global scope. */
    String evaluate(String script) {
        Map<String, Object> answer =
                driver.executeCdpCommand("Runtime.evaluate", Map.of("expression", script, "returnByValue", true));
        return Objects.toString(((Map<?, ?>) answer.get("result")).get("value"), "");
    }

    /** Like {@link #evaluate}, for a promise; fails if that is rejected. */
    String resolve(String promise) {
        return String.valueOf(driver.executeScript("return " + promise));
    }

    /** What axe-core finds wrong with the page as it is now; empty if nothing. */
    String accessibilityViolations() throws IOException {
        if (evaluate("typeof axe").equals("undefined")) {
            try (InputStream axe = Objects.requireNonNull(Browser.class.getResourceAsStream("/axe.min.js"))) {
                evaluate(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return resolve(
                "axe.run().then(all => all.violations.map(it => `${it.id}: ${it.nodes.map(node => node.html)}`).join())");
    }

    /** As from a file manager onto the page. */
    void drop(Path... paths) {
        awaitPaint();
        List<String> files = Stream.of(paths).map(Path::toString).toList();
        Map<String, Object> data = Map.of("items", List.of(), "files", files, "dragOperationsMask", 1);
        for (String type : List.of("dragEnter", "dragOver", "drop")) {
            driver.executeCdpCommand("Input.dispatchDragEvent", Map.of("type", type, "x", 5, "y", 5, "data", data));
        }
    }

    /** A page that has not been painted yet gets no input. */
    void awaitPaint() {
        resolve("new Promise(painted => requestAnimationFrame(() => requestAnimationFrame(painted)))");
    }

    /** Into the field that has the focus. */
    void paste(String text) {
        driver.executeCdpCommand("Input.insertText", Map.of("text", text));
    }

    String clipboard() {
        driver.setPermission("clipboard-read", "granted");
        return resolve("navigator.clipboard.readText()");
    }

    void saveDownloadsIn(Path folder) {
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
    }

    /** @param bytesPerSecond -1 for no limit */
    void limitUploads(int bytesPerSecond) {
        driver.executeCdpCommand(
                "Network.emulateNetworkConditions",
                Map.of("offline", false, "latency", 0, "downloadThroughput", -1, "uploadThroughput", bytesPerSecond));
    }

    /** Closes this tab and goes on in another; false if there is none. */
    boolean moveToOtherTab() {
        String own = driver.getWindowHandle();
        Optional<String> other = driver.getWindowHandles().stream()
                .filter(tab -> !tab.equals(own))
                .findFirst();
        other.ifPresent(tab -> {
            driver.close();
            driver.switchTo().window(tab);
        });
        return other.isPresent();
    }

    /** As in the file dialog of the input with this id. */
    void choose(String id, Path file) {
        driver.findElement(By.id(id)).sendKeys(file.toAbsolutePath().toString());
    }

    /** A key of the keyboard, by its name: "Enter", "Escape". */
    void press(String key) {
        new Actions(driver).sendKeys(Keys.valueOf(key.toUpperCase(Locale.ROOT))).perform();
    }

    /** As where the system prefers dark. */
    void darken() {
        preferScheme("dark");
    }

    /** @param scheme light or dark */
    void preferScheme(String scheme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    void devTools(String command, Map<String, Object> parameters) {
        driver.executeCdpCommand(command, parameters);
    }

    void screenshot(Path file) throws IOException {

        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Every address that the page asked for. */
    List<String> requested() {
        readNetworkLog();
        return List.copyOf(requested);
    }

    /** Script errors, refused resources and the like. */
    List<String> complaints() {
        driver.manage().logs().get(LogType.BROWSER).forEach(entry -> complaints.add(entry.getMessage()));
        return List.copyOf(complaints);
    }

    private void readNetworkLog() {
        for (LogEntry entry : driver.manage().logs().get(LogType.PERFORMANCE)) {
            JsonNode event = JSON.readTree(entry.getMessage()).required("message");
            if (event.required("method").asString().equals("Network.requestWillBeSent")) {
                requested.add(event.requiredAt("/params/request/url").asString());
            }
        }
    }

    @Override
    public void close() {
        driver.quit();
    }
}
