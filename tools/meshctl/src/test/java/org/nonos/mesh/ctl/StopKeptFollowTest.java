package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;

/** A kept follow can be stopped before its process has reported to the node. */
class StopKeptFollowTest extends WithFakeZone {

    private static final String LABEL = "stable.api";

    @BeforeEach
    void listNoFollows() {
        node.on("GET follows", 200, "{\"items\":[],\"total\":0}")
                .on("DELETE follows/" + LABEL, 404, problem("not-found"));
    }

    @Test
    void onlyTheJobOfThatLabelEnds() throws IOException {
        keep("api", "Stable.api.mesh");
        String other = keep("canary", "canary.api");
        String damaged = keep("damaged", LINK.substring(0, 30));

        done(mesh("capsule", "stop", LABEL));

        assertThat(new JobFolder(data).ids()).containsExactlyInAnyOrder(other, damaged);
    }

    @Test
    void oneOfSeveralFoldersMustBeNamed() throws IOException {
        String first = keep("first", LABEL);
        String second = keep("second", LABEL);

        assertFails(mesh("capsule", "stop", LABEL), ExitCode.FAILED, "several folders", first, second);
        done(mesh("capsule", "stop", FollowJson.folderName(first)));

        assertThat(new JobFolder(data).ids()).containsExactly(second);
    }

    @Test
    void aCommandForAnotherNodeLeavesThisMachinesJobsAlone() throws IOException {
        String kept = keep("api", LABEL);
        String token = data.resolve("gateway/admin-token").toString();

        assertFails(
                mesh("capsule", "stop", LABEL, "--url", node.url(), "--token-file", token),
                ExitCode.NOT_FOUND,
                "not-found");

        assertThat(new JobFolder(data).ids()).containsExactly(kept);
    }

    private String keep(String folder, String target) throws IOException {
        Job job = new Job("follow", work.resolve(folder).toString(), List.of("follow", "-"), target);
        new JobFolder(data).save(job);
        return job.id();
    }
}
