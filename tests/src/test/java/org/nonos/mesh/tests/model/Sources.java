package org.nonos.mesh.tests.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The folders that the user shares from, and what the user has put into each. */
final class Sources {
    private static final String SECRET = ".env";
    private static final String LARGE = "large";
    private static final int LARGE_BYTES = 280_000;

    private final Path home;
    private final Map<String, Map<String, String>> contents = new HashMap<>();
    private int edits;

    Sources(Path home) throws IOException {
        this.home = home;
        for (String folder : List.of("x", "y", "other-x", "other-y")) {
            contents.put(folder, new TreeMap<>());
            for (String path : List.of("a", "pay.csv", SECRET)) {
                edit(folder, path);
            }
        }
    }

    Path pathOf(String folder) {
        return home.resolve(folder);
    }

    /** Returns a text that no file has had yet. */
    String newText() {
        return "edit " + ++edits;
    }

    void edit(String folder, String path) throws IOException {
        write(folder, path, newText());
    }

    /** The large file stays only until the next update, because reading it after every step takes time. */
    void update(Step step) throws IOException {
        edit(step.folder(), step.file());
        delete(step.folder(), LARGE);
        if (step.has(Option.LARGE)) {
            byte[] noise = new byte[LARGE_BYTES];
            new SplittableRandom(edits).nextBytes(noise);
            write(step.folder(), LARGE, Base64.getEncoder().encodeToString(noise));
        }
    }

    private void write(String folder, String path, String text) throws IOException {
        Folders.write(pathOf(folder).resolve(path), text);
        contents.get(folder).put(path, text);
    }

    void delete(String folder, String path) throws IOException {
        Files.deleteIfExists(pathOf(folder).resolve(path));
        contents.get(folder).remove(path);
    }

    void empty(String folder) throws IOException {
        for (String path : List.copyOf(contents.get(folder).keySet())) {
            delete(folder, path);
        }
    }

    void leaveDownload(String folder) throws IOException {
        Folders.write(pathOf(folder).resolve(".mesh-get-0a/content/private"), "private");
    }

    /** Returns the files that the user means to share, without asking the product. */
    Map<String, String> meant(String folder, boolean includeSecrets) {
        Map<String, String> files = new TreeMap<>(contents.get(folder));
        if (!includeSecrets) {
            files.remove(SECRET);
        }
        return files;
    }
}
