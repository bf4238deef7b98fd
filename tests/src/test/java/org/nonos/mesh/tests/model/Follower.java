package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.install.InstallFailure;

/** A reader's folder, and which of its files are the reader's own. */
final class Follower {
    private final Path folder;
    private final InstantSource clock;
    private final Map<String, String> own = new HashMap<>();

    /** The reader's files that equalled the first version. A version may rewrite them, but may not delete them. */
    private final Map<String, String> adopted = new HashMap<>();

    private String followed = "";

    Follower(Path folder, InstantSource clock) {
        this.folder = folder;
        this.clock = clock;
    }

    void get(Map<String, String> files) throws IOException {
        if (!Files.exists(folder)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                edit(file.getKey(), file.getValue());
            }
        }
    }

    void edit(String path, String text) throws IOException {
        Folders.write(folder.resolve(path), text);
        own.put(path, text);
        adopted.remove(path);
    }

    void follow(String link, OpenVersion version) throws IOException, InterruptedException {
        Map<String, String> files = version.files();
        Map<String, String> expected = Folders.read(folder);
        boolean occupied = !link.equals(followed) && !own.equals(expected);
        try (FollowedFolder target = new FollowedFolder(folder, clock, _ -> {})) {
            target.recover();
            target.update(version.json(), version);
            assertThat(occupied).as("another link's files were replaced").isFalse();
            if (!link.equals(followed)) {
                adopted.putAll(own);
                own.entrySet().removeAll(files.entrySet());
                adopted.keySet().removeAll(own.keySet());
            }
            adopted.forEach((path, text) -> {
                if (!files.containsKey(path)) {
                    own.put(path, text);
                }
            });
            adopted.entrySet().retainAll(files.entrySet());
            followed = link;
            expected = new TreeMap<>(files);
            expected.putAll(own);
        } catch (InstallFailure e) {
            assertThat(occupied).as("follow was refused: %s", e.getMessage()).isTrue();
        }
        assertThat(Folders.read(folder)).as("the followed folder").isEqualTo(expected);
    }
}
