package org.nonos.mesh.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableDownloadTest {

    @Test
    @Tag("slow")
    void aFolderIsOnTheDiskWhenItsDownloadSucceeds(@TempDir Path work) throws IOException {
        Destination destination = Destination.of(work.resolve("copy"), "photos", true, false);
        try (Staging staging = destination.stage();
                Recording syncs = new Recording()) {
            Path album = Files.createDirectory(staging.createContent().resolve("album"));
            Path photo = Files.writeString(album.resolve("1.jpg"), "pixels");
            syncs.enable("jdk.FileForce").withoutThreshold();
            syncs.start();

            destination.commit(staging);

            syncs.stop();
            syncs.dump(work.resolve("syncs.jfr"));
            assertThat(RecordingFile.readAllEvents(work.resolve("syncs.jfr")))
                    .filteredOn(it -> it.hasField("path"))
                    .map(it -> it.getString("path"))
                    .contains(
                            photo.toString(),
                            album.toString(),
                            staging.content().toString(),
                            work.toRealPath().toString());
        }
    }
}
