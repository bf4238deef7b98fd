package org.nonos.mesh.ctl.command.capsule;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.rollout.follow.LabelName;
import tools.jackson.databind.json.JsonMapper;

/** Connects the folders in the list of follows with the jobs that write them. */
final class FolderJobs {
    private FolderJobs() {}

    /** Returns the path of each followed folder by its job's id. The read-only token gets none. */
    static Map<String, String> paths(NodeClient client) {
        try {
            return client.list(JobApi.list()).collect(Collectors.toMap(JobJson::jobId, JobJson::subject));
        } catch (NodeRefusal _) {
            return Map.of();
        }
    }

    /**
     * Ends the follow of a folder, and returns false if the name stands for something else. If the node also has a site or seed of that
     * name, that one is meant.
     *
     * @param typed a follow's name, or {@code folder-} and a job's id
     */
    static boolean stop(NodeOptions node, String typed) throws IOException {
        String name = LabelName.parse(typed).asOptional().map(LabelName::text).orElse(TypedText.word(typed));
        if (!name.contains(".") && !name.startsWith("folder-")) {
            return false;
        }
        node.preferSystemJobs();
        try (NodeClient client = node.connect()) {
            List<FollowJson> named = FollowOptions.list(client).stream()
                    .filter(it -> it.name().equals(name)
                            || (it.jobId() != null && name.equals(FollowJson.folderName(it.jobId()))))
                    .toList();
            Map<String, String> kept = keptPaths(node, name);
            Map<String, String> paths = new HashMap<>(paths(client));
            paths.putAll(kept);
            List<String> jobIds = Stream.concat(
                            named.stream().flatMap(it -> Stream.ofNullable(it.jobId())), kept.keySet().stream())
                    .distinct()
                    .sorted()
                    .toList();
            String folders = jobIds.stream()
                    .map(id -> FollowJson.folderName(id)
                            + (paths.containsKey(id) ? " for " + PeerText.plain(paths.get(id)) : ""))
                    .collect(Collectors.joining(", "));
            if (jobIds.isEmpty() || named.stream().anyMatch(it -> it.jobId() == null)) {
                if (!folders.isEmpty()) {
                    System.err.println("note: folders go on following " + name
                            + "; mesh capsule stop ends them by these names: " + folders);
                }
                return false;
            }
            if (jobIds.size() > 1) {
                throw new CtlFailure(
                        ExitCode.FAILED, "several folders follow " + name + "; give one of these names: " + folders);
            }
            end(node, jobIds.getFirst(), paths);
            return true;
        }
    }

    /**
     * Returns the path of each kept follow with this name, by its job's id. The node does not list such a follow while its process is
     * starting, or is waiting for the folder's disk.
     */
    private static Map<String, String> keptPaths(NodeOptions node, String name) throws IOException {
        if (node.isElsewhere()) {
            return Map.of();
        }
        JobFolder jobs = new JobFolder(node.data);
        Map<String, String> paths = new HashMap<>();
        for (String id : jobs.ids()) {
            jobs.read(id)
                    .filter(job -> job.kind().equals("follow") && !job.hasEnded())
                    .filter(job -> name.equals(FollowJson.folderName(id)) || followsLabel(job, name))
                    .ifPresent(job -> paths.put(id, job.subject()));
        }
        return Map.copyOf(paths);
    }

    static boolean followsLabel(Job job, String name) {
        try {
            return ReadTarget.parse(job.input())
                    .name()
                    .flatMap(it -> LabelName.parse(it).asOptional())
                    .filter(it -> it.text().equals(name))
                    .isPresent();
        } catch (CtlFailure _) {
            // A job with a damaged link must not keep other follows from being stopped.
            return false;
        }
    }

    /** A job that is not kept is listed only while its command runs. */
    private static void end(NodeOptions node, String jobId, Map<String, String> running) throws IOException {
        if (!new JobFolder(node.data).ids().contains(jobId) && running.containsKey(jobId)) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "a mesh follow command that was started without --keep or by another user writes "
                            + PeerText.plain(running.get(jobId))
                            + "; end it with Ctrl-C or sudo mesh service forget, or stop the service that runs it. If it has just been killed, give this command again in two minutes");
        }
        Optional<Job> kept = new JobFolder(node.data).read(jobId);
        JobReport.forget(node.own(), jobId);
        if (kept.isPresent() && !kept.get().awaitFolder()) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the job is no longer kept, but a process still writes its folder; look for it with ps");
        }
        node.show(
                System.out,
                JsonMapper.shared().createObjectNode(),
                () -> System.out.println("stopped; the folder is left as it is"));
    }
}
