package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A headless Chromium with a profile of its own, driven over the DevTools protocol. */
final class Browser implements AutoCloseable {

    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");
    private static final long ANSWER_SECONDS = 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final WebSocket socket;
    private final HttpClient http;
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
    private final List<String> requested = new CopyOnWriteArrayList<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();

    private Browser(Process process, HttpClient http, URI page) {
        this.process = process;
        this.http = http;
        this.socket = http.newWebSocketBuilder().buildAsync(page, new Ears()).join();
    }

    /** The browser's program; empty when there is none on the path. */
    static Optional<String> program() {
        for (String folder : System.getenv().getOrDefault("PATH", "").split(":")) {
            for (String name : NAMES) {
                if (Files.isExecutable(Path.of(folder, name))) {
                    return Optional.of(Path.of(folder, name).toString());
                }
            }
        }
        return Optional.empty();
    }

    /** @param profile an empty folder */
    static Browser start(String program, Path profile, String... flags) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                program,
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                // Otherwise keys are dropped until a new page's first frame is on the screen.
                "--allow-pre-commit-input",
                "--window-size=1400,1000",
                "--user-data-dir=" + profile,
                "--remote-debugging-port=0",
                "about:blank");
        command.command().addAll(List.of(flags));
        Process process = command.redirectErrorStream(true)
                .redirectOutput(profile.resolve("browser.log").toFile())
                .start();
        Path portFile = profile.resolve("DevToolsActivePort");
        for (int i = 0; i < 300 && process.isAlive() && !Files.exists(portFile); i++) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        TimeUnit.MILLISECONDS.sleep(200);
        String port = Files.readAllLines(portFile).getFirst();
        HttpClient http = HttpClient.newHttpClient();
        String tabs = http.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/list"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
        for (JsonNode tab : JSON.readTree(tabs)) {
            if (tab.path("type").asString("").equals("page")) {
                Browser browser = new Browser(
                        process,
                        http,
                        URI.create(tab.path("webSocketDebuggerUrl").asString("")));
                for (String domain : List.of("Network", "Page", "Runtime", "Log")) {
                    browser.call(domain + ".enable", Map.of());
                }
                return browser;
            }
        }
        process.destroyForcibly();
        throw new IllegalStateException("the browser has no page: " + tabs);
    }

    void open(String url) {
        call("Page.navigate", Map.of("url", url));
    }

    /** A script's value, as text. */
    String evaluate(String script) {
        JsonNode answer = call("Runtime.evaluate", Map.of("expression", script, "returnByValue", true));
        return answer.path("result").path("value").asString("");
    }

    /** As in the file dialog of the input with this id. */
    void choose(String id, Path file) {
        String input = call("Runtime.evaluate", Map.of("expression", "document.getElementById('" + id + "')"))
                .path("result")
                .path("objectId")
                .asString("");
        call(
                "DOM.setFileInputFiles",
                Map.of("objectId", input, "files", List.of(file.toAbsolutePath().toString())));
    }

    /** A key of the keyboard, by its name: "Enter", "Escape". */
    void press(String key) {
        int code = key.equals("Enter") ? 13 : 27;
        String text = key.equals("Enter") ? "\r" : "";
        call(
                "Input.dispatchKeyEvent",
                Map.of(
                        "type", text.isEmpty() ? "rawKeyDown" : "keyDown",
                        "key", key,
                        "code", key,
                        "windowsVirtualKeyCode", code,
                        "text", text));
        call("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key, "code", key, "windowsVirtualKeyCode", code));
    }

    /** As where the system prefers dark. */
    void darken() {
        call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
    }

    void resize(int width, int height) {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    void screenshot(Path file) throws IOException {
        String png = call("Page.captureScreenshot", Map.of("format", "png"))
                .path("data")
                .asString("");
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, Base64.getDecoder().decode(png));
    }

    /** Every address that the page asked for. */
    List<String> requested() {
        return List.copyOf(requested);
    }

    /** Script errors, refused resources and the like. */
    List<String> complaints() {
        return List.copyOf(complaints);
    }

    private JsonNode call(String method, Map<String, ?> parameters) {
        int id = lastId.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        answers.put(id, answer);
        String text = JSON.writeValueAsString(Map.of("id", id, "method", method, "params", parameters));
        socket.sendText(text, true).join();
        return answer.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
    }

    private final class Ears implements WebSocket.Listener {

        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                hear(JSON.readTree(text.toString()));
                text.setLength(0);
            }
            from.request(1);
            return null;
        }

        private void hear(JsonNode message) {
            CompletableFuture<JsonNode> asked =
                    answers.remove(message.path("id").asInt(0));
            if (asked != null) {
                asked.complete(message.path("result"));
                return;
            }
            JsonNode said = message.path("params");
            switch (message.path("method").asString("")) {
                case "Network.requestWillBeSent" ->
                    requested.add(said.path("request").path("url").asString(""));
                case "Runtime.exceptionThrown" -> complaints.add(said.toString());
                case "Log.entryAdded" ->
                    complaints.add(said.path("entry").path("text").asString(""));
                default -> {
                    // Nothing that a test looks at.
                }
            }
        }
    }

    @Override
    public void close() {
        socket.abort();
        http.shutdownNow();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().join();
    }
}
