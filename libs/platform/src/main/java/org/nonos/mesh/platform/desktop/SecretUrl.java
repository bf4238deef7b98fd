package org.nonos.mesh.platform.desktop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.process.Processes;

/** Opens a URL that holds a secret. All users can read a browser's command line, so it gets a private file that redirects. */
public final class SecretUrl {
    private static final Duration LIFETIME = Duration.ofSeconds(45);
    private static final String FILE = "index.html";

    private SecretUrl() {}

    /** Returns at once, and leaves a process that deletes the file later. It returns false if no browser could be started. */
    public static boolean openWithoutWaiting(Browser browser, String url) throws IOException {
        // Windows shows no account the command lines of another.
        if (browser.system() == OperatingSystem.WINDOWS || browser.commands(url).isEmpty()) {
            return browser.open(url);
        }
        Path folder = createFolder();
        List<String> cleanUp = List.of(
                "/bin/sh", "-c", "sleep " + LIFETIME.toSeconds() + "; rm -rf -- \"$1\"", "sh", folder.toString());
        startDetached(cleanUp);
        return browser.open(writeRedirect(folder.resolve(FILE), url));
    }

    /** A browser in a snap reads neither hidden folders nor the system's temporary one. */
    private static Path createFolder() throws IOException {
        return PrivateFiles.createTempFolder(Path.of(System.getProperty("user.home")), "mesh-sign-in-");
    }

    /** Returns the file's own URL. */
    private static String writeRedirect(Path file, String url) throws IOException {
        Files.writeString(
                file,
                "<!doctype html><meta http-equiv=refresh content=\"0;url="
                        + url.replace("&", "&amp;").replace("\"", "&quot;") + "\">");
        return file.toUri().toString();
    }

    private static void startDetached(List<String> command) throws IOException {
        new ProcessBuilder(Processes.detached(command))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Returns when the file has been deleted again, and at once where there is no desktop. */
    public static void open(String url) throws IOException {
        Path folder = createFolder();
        Path file = folder.resolve(FILE);
        folder.toFile().deleteOnExit();
        file.toFile().deleteOnExit();
        try {
            List<List<String>> browsers = Browser.ofThisSystem().commands(writeRedirect(file, url));
            if (!browsers.isEmpty()) {
                // The browser has to outlive this terminal window.
                startDetached(browsers.getFirst());
                Thread.sleep(LIFETIME);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Files.deleteIfExists(file);
            Files.deleteIfExists(folder);
        }
    }
}
