package org.nonos.mesh.platform.desktop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.process.Processes;

/** Opens a URL that holds a token. All users can read a browser's command line, so it gets a private file that redirects. */
public final class SecretUrl {
    private static final Duration LIFETIME = Duration.ofSeconds(45);

    private SecretUrl() {}

    /** Returns when the file has been deleted again, and at once where there is no desktop. */
    public static void open(String url) throws IOException {
        // A browser in a snap reads neither hidden folders nor the system's temporary one.
        Path folder = PrivateFiles.createTempFolder(Path.of(System.getProperty("user.home")), "mesh-sign-in-");
        Path file = folder.resolve("index.html");
        folder.toFile().deleteOnExit();
        file.toFile().deleteOnExit();
        try {
            Files.writeString(
                    file,
                    "<!doctype html><meta http-equiv=refresh content=\"0;url="
                            + url.replace("&", "&amp;").replace("\"", "&quot;") + "\">");
            List<List<String>> browsers =
                    Browser.ofThisSystem().commands(file.toUri().toString());
            if (!browsers.isEmpty()) {
                // The browser has to outlive this terminal window.
                new ProcessBuilder(Processes.detached(browsers.getFirst()))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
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
