package org.nonos.mesh.ctl.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.ctl.publish.ShareSource;

class WatchTest {
    private static final SourceJson NOTES = new SourceJson(List.of("/notes"), List.of("own"), true);
    private static final Watch WATCH = new Watch("n", "zone:0a", NOTES, true, false);

    @Test
    void itsStoredFormKeepsAllOptions() {
        assertThat(Job.parse(WATCH.toJob().toBytes()).map(Watch::of)).contains(WATCH);
    }

    @Test
    void itsOwnExclusionsOutlastAResetAndLaterOnesApplyToo() {
        assertThat(WATCH.next(false, new SourceJson(NOTES.paths(), List.of("later"), false)))
                .isEqualTo(new Watch.Round.Share(
                        new ShareSource(List.of(Path.of("/notes")), List.of("own", "later"), true), true));
    }

    @Test
    void itEndsWhenItsLinkIsWithdrawnOrAnUploadNamesNoFolder() {
        assertThat(WATCH.next(true, NOTES).toString()).contains("was withdrawn, so the watch has ended");
        assertThat(WATCH.next(false, new SourceJson(List.of(), NOTES.excludes(), true))
                        .toString())
                .contains("the page or REST, so the watch has ended");
    }

    @Test
    void aJobThatEndsLateDoesNotEndItsSuccessor(@TempDir Path data) throws IOException {
        JobFolder folder = new JobFolder(data);
        Job successor = new Watch("n", "zone:0b", NOTES, false, null).toJob();
        folder.save(successor);

        assertThat(folder.replace(WATCH.toJob(), WATCH.toJob().end("withdrawn")))
                .isFalse();
        assertThat(folder.read(successor.id())).contains(successor);
    }
}
