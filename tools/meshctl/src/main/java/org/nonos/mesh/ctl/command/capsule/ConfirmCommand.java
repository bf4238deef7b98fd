package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.PeerText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** Lets the follows of a restored node take new versions again. */
@Command(
        name = "confirm",
        mixinStandardHelpOptions = true,
        description =
                "Lets a follow that was restored from a backup take new versions again. First repeat any later change of its options, such as a new --require.")
final class ConfirmCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            paramLabel = "FOLLOW",
            description = "Give the followed label as LABEL.ZONE, or folder-ID for the kept job ID alone.")
    String typed = "";

    @Override
    public Integer call() throws IOException {
        JobFolder jobs = new JobFolder(node.data);
        List<String> ids = node.isElsewhere() ? List.of() : chosenJobs(jobs);
        for (String id : ids) {
            System.err.println("the job " + id + " writes "
                    + PeerText.plain(jobs.confirm(id).subject()) + " again");
        }
        if (ids.isEmpty()
                || FollowOptions.listIfRunning(node).stream()
                        .anyMatch(it -> it.name().equals(typed) && it.jobId() == null)) {
            return node.change(
                    "confirmed",
                    FollowApi.confirm(
                            FollowOptions.name("capsule confirm", typed).text()));
        }
        node.show(System.out, JsonMapper.shared().createObjectNode(), () -> System.out.println("confirmed"));
        return ExitCode.OK;
    }

    private List<String> chosenJobs(JobFolder jobs) throws IOException {
        return typed.matches("folder-[0-9a-f]{8}")
                ? List.of(typed.substring(typed.indexOf('-') + 1))
                : jobs.ids().stream()
                        .filter(id -> jobs.read(id)
                                .filter(it -> JobFolder.isHeld(it) && FolderJobs.followsLabel(it, typed))
                                .isPresent())
                        .toList();
    }
}
