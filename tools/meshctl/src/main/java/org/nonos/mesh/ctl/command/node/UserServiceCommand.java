package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.ctl.autostart.Autostart;
import org.nonos.mesh.ctl.autostart.ShellLaunch;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.capsule.FollowOptions;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.view.JobText;
import org.nonos.mesh.platform.login.UserService;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The node as a background service of this user. */
@Command(
        name = "service",
        mixinStandardHelpOptions = true,
        description = "Runs your node in the background whenever you are logged in.")
public final class UserServiceCommand {

    @Command(
            name = "install",
            mixinStandardHelpOptions = true,
            description = "Starts the node now and at each login. If the service is already installed, this"
                    + " restarts the node.")
    void install(
            @Option(
                            names = "--data",
                            paramLabel = "DIR",
                            defaultValue = NodeFolder.USUAL,
                            description = "The node's data folder (default: ${DEFAULT-VALUE}).")
                    Path data)
            throws IOException, InterruptedException {
        autostart().install(ShellLaunch.of(data, System.getenv()));
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = "Stops the node and no longer starts it at login. Its data is kept.")
    void remove() throws IOException, InterruptedException {
        autostart().remove();
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = "Shows the state of the service. The exit status is 0 if the node is ready, 66 if no"
                    + " service is installed, and 69 otherwise.")
    int status() throws IOException, InterruptedException {
        return autostart().status();
    }

    @Command(
            name = "jobs",
            mixinStandardHelpOptions = true,
            description =
                    "Lists the jobs of mesh share --watch and mesh follow, including background jobs that have ended.")
    void jobs(@Mixin NodeOptions node) throws IOException {
        node.preferSystemJobs();
        List<JobJson> all = JobList.all(node, JobList.reported(node));
        node.show(
                System.out,
                JsonMapper.shared().<JsonNode>valueToTree(Map.of("items", all)),
                () -> JobText.print(all, FollowOptions.listIfRunning(node), System.out));
        if (all.isEmpty()) {
            System.err.println("there are no jobs; to create one, add --keep to mesh share --watch or mesh follow");
        }
    }

    @Command(
            name = "forget",
            mixinStandardHelpOptions = true,
            description =
                    "Ends a background job that was started with --keep. Its link and its files are not affected.")
    void forget(
            @Mixin NodeOptions node,
            @Parameters(
                            paramLabel = "JOB",
                            description =
                                    "The job's id, the name that it watches or follows, or the folder that the job keeps up to date.")
                    String typed)
            throws IOException {
        node.preferSystemJobs();
        JobFolder folder = new JobFolder(node.data);
        List<String> spellings = List.of(
                TypedText.word(typed).toLowerCase(Locale.ROOT),
                Path.of(typed).toAbsolutePath().normalize().toString());
        List<String> found = folder.ids().stream()
                .filter(id -> spellings.contains(id)
                        || folder.read(id)
                                .filter(it -> spellings.contains(it.subject())
                                        || spellings.contains(it.input().toLowerCase(Locale.ROOT)))
                                .isPresent())
                .toList();
        if (found.size() != 1) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND,
                    (found.isEmpty() ? "no such job is kept" : "that name matches more than one job")
                            + "; mesh service jobs lists the ids, root's jobs need sudo, and a job that is not marked as kept ends with Ctrl-C");
        }
        JobReport.forget(node.own(), found.getFirst());
        System.out.println("forgotten; it stops within seconds, and so does any hook that it is running");
    }

    private static Autostart autostart() {
        return new Autostart(UserService.ofThisSystem(), System.out);
    }
}
