package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.releases.follow.FollowStatus;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.writer.WriterRequest;

/** The node goes on looking a shared folder up while its writer downloads. */
class SharedFolderTest extends WithFakeReleases {

    private static final List<String> NONE = List.of();

    @BeforeEach
    void share() {
        shared = true;
    }

    private void changeDuringDownloads(int lastVersion) {
        duringDownload = () -> {
            if (host.published.size() < lastVersion) {
                release("note=" + (host.published.size() + 1));
                send(new WriterRequest.LookUp(false));
            }
        };
    }

    @Test
    void theHookFollowsEachSwitchOfAFolderThatKeepsChanging() throws Exception {
        release("note=1");
        changeDuringDownloads(3);

        succeeds(NONE);

        assertThat(hooked).containsExactly("note=1", "note=2", "note=3");
    }

    @Test
    void aVersionThatArrivesDuringADownloadWaitsForItsOwnDelay() throws Exception {
        delay = new FollowDelay(MINUTE, MINUTE);
        release("note=1");
        changeDuringDownloads(2);

        succeeds(NONE);
        succeeds(NONE);
        assertThat(content()).isEqualTo("note=1");

        nowMillis += MINUTE;
        succeeds(NONE);
        assertThat(hooked).containsExactly("note=1", "note=2");
    }

    @Test
    void theNodeListsTheFolderButClaimsNoCapsuleForIt() throws Exception {
        release("note=1");

        succeeds(NONE);

        assertThat(node.statuses()).singleElement().matches(FollowStatus::isShared);
        assertThat(host.owners()).isEmpty();
    }
}
