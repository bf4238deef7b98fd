package org.nonos.mesh.platform.desktop;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.platform.OperatingSystem;

/** The desktop's web browser, or the one that {@code $BROWSER} names. */
public record Browser(OperatingSystem system, Map<String, String> environment) {
    public static Browser ofThisSystem() {
        return new Browser(OperatingSystem.current(), System.getenv());
    }

    /** False if none could be started. No shell sees the URL. */
    public boolean open(String url) {
        for (List<String> command : commands(url)) {
            try {
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
                return true;
            } catch (IOException notInstalled) {
                // The next may be.
            }
        }
        return false;
    }

    /** What the user should know before opening a name under {@code .localhost}. */
    public Optional<String> localhostHint() {
        return system == OperatingSystem.MACOS && chosen().isBlank()
                ? Optional.of(
                        "Safari may ask your DNS server for this name, and then not find it; use Firefox or Chrome, for example with BROWSER=\"open -a Firefox\"")
                : Optional.empty();
    }

    /** {@code $BROWSER} lists commands as {@code $PATH} lists folders. */
    List<List<String>> commands(String url) {
        List<String> browsers =
                chosen().isBlank() ? usual() : List.of(chosen().split(system == OperatingSystem.WINDOWS ? ";" : ":"));
        return browsers.stream()
                .filter(it -> !it.isBlank())
                .map(it -> command(it, url))
                .toList();
    }

    private String chosen() {
        return environment.getOrDefault("BROWSER", "");
    }

    private List<String> usual() {
        return switch (system) {
            case WINDOWS -> List.of(OperatingSystem.windowsFile("rundll32.exe") + " url.dll,FileProtocolHandler");
            case MACOS -> List.of("open");
            case LINUX, OTHER ->
                Stream.of("DISPLAY", "WAYLAND_DISPLAY").anyMatch(environment::containsKey)
                        ? List.of("xdg-open", "firefox", "chromium")
                        : List.of();
        };
    }

    private static List<String> command(String browser, String url) {
        if (new File(browser).isFile()) {
            return List.of(browser, url);
        }
        return Pattern.compile("\"([^\"]*)\"|\\S+")
                .matcher(browser.contains("%s") ? browser : browser + " %s")
                .results()
                .map(word ->
                        Objects.requireNonNullElse(word.group(1), word.group()).replace("%s", url))
                .toList();
    }

    @Override
    public String toString() {
        return "Browser[" + system + "]";
    }
}
