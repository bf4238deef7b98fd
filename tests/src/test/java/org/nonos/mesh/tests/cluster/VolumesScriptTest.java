package org.nonos.mesh.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Write;

/** Runs docker/volumes on folders of this machine, in which this JVM plays the running services. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class VolumesScriptTest {

    private static final byte[] KEY = {1};

    @TempDir
    Path home;

    private Path volumes(String name) throws IOException {
        for (String service : DockerHere.SERVICES) {
            Files.createDirectories(home.resolve(name).resolve(service));
        }
        return home.resolve(name);
    }

    /** Returns the exit status. The standard streams are files in the test's folder. */
    private int run(Path data, String verb) throws IOException, InterruptedException {
        String script = Files.readString(DockerHere.REPOSITORY.resolve("docker/volumes"))
                .replace("cd /data", "cd \"$DATA\"")
                .replace("-cp /opt/mesh/ctl.jar", "-cp \"$CLASSES\"")
                .replace("/opt/mesh/", DockerHere.REPOSITORY.resolve("docker") + "/");
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script, "volumes", verb)
                .redirectError(home.resolve("errors").toFile());
        File archive = home.resolve("archive").toFile();
        if (verb.equals("backup")) {
            builder.redirectOutput(archive);
        } else {
            builder.redirectInput(archive);
        }
        builder.environment().put("DATA", data.toString());
        builder.environment().put("CLASSES", System.getProperty("java.class.path"));
        builder.environment()
                .merge("PATH", System.getProperty("java.home") + "/bin", (rest, java) -> java + ":" + rest);
        return builder.start().waitFor();
    }

    /** Stores a file, and then names it in two tables at once, as the state layer does with a capsule. */
    private static void publish(Path folder, Store store, int number) throws IOException {
        byte[] name = Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
        Files.write(folder.resolve("content-" + number), name);
        store.commit(List.of(Write.put("first", KEY, name), Write.put("second", KEY, name)));
    }

    @Test
    void aBackupOfBusyServicesHoldsOneMomentOfEachDatabaseAndTheFilesThatItNames() throws Exception {
        Path live = volumes("live");
        for (String service : List.of("gateway", "discovery", "trust", "routing")) {
            try (DataFolder folder = DataFolder.open(live.resolve(service).resolve(service))) {
                folder.store(service + ".db").close();
            }
        }
        Files.writeString(live.resolve("gateway/gateway/identity.key"), "the key");
        try (DataFolder folder = DataFolder.open(live.resolve("state/state"));
                Store store = folder.store("state.db")) {
            publish(folder.path(), store, 0);
            FutureTask<Integer> backup = new FutureTask<>(() -> run(live, "backup"));
            Thread.startVirtualThread(backup);
            for (int number = 1; !backup.isDone(); number++) {
                publish(folder.path(), store, number);
                Thread.sleep(2);
            }
            assertThat(backup.get())
                    .as(Files.readString(home.resolve("errors")))
                    .isZero();
            assertThat(live.resolve("state/.snapshots")).doesNotExist();
            assertThat(run(live, "restore")).isEqualTo(75);
        }

        Path restored = volumes("restored");
        assertThat(run(restored, "restore")).isZero();

        assertThat(restored.resolve("gateway/gateway/identity.key")).hasContent("the key");
        assertThat(restored.resolve("state/state/state.db-wal")).doesNotExist();
        try (DataFolder folder = DataFolder.open(restored.resolve("state/state"));
                Store store = folder.store("state.db")) {
            byte[] name = store.get("first", KEY).orElseThrow();
            assertThat(store.get("second", KEY)).contains(name);
            assertThat(folder.path().resolve("content-" + new String(name, StandardCharsets.US_ASCII)))
                    .hasBinaryContent(name);
        }
    }
}
