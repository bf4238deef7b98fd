package org.nonos.mesh.ctl.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.platform.file.DurableFiles;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The kept jobs of a data folder: {@code jobs/ID.json}, and {@code ID.ok} with the version and the time of the last success. */
public record JobFolder(Path data) {
    private static final int MAX_JOBS = 64;

    private Path folder() {
        return data.resolve("jobs");
    }

    public void save(Job job) throws IOException {
        if (ids().size() >= MAX_JOBS && !ids().contains(job.id())) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "this node keeps " + MAX_JOBS + " watches and follows; end one with mesh service forget");
        }
        NodeFolder.make(folder());
        DurableFiles.replace(
                folder().resolve(job.id() + ".json"), JsonMapper.shared().writeValueAsBytes(job));
    }

    public List<String> ids() throws IOException {
        if (!Files.isDirectory(folder())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder())) {
            return files.map(it -> String.valueOf(it.getFileName()))
                    .filter(it -> it.matches("[0-9a-f]{8}\\.json"))
                    .map(it -> it.substring(0, 8))
                    .sorted()
                    .toList();
        }
    }

    /** Empty if its file is gone or damaged. */
    public Optional<Job> read(String id) {
        try {
            return Optional.ofNullable(JsonMapper.shared()
                    .readerFor(Job.class)
                    .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(Files.readAllBytes(folder().resolve(id + ".json"))));
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    public void remove(String id) throws IOException {
        Files.deleteIfExists(folder().resolve(id + ".json"));
        Files.deleteIfExists(folder().resolve(id + ".ok"));
    }

    void succeeded(Job job, String version) {
        try {
            Files.writeString(folder().resolve(job.id() + ".ok"), version);
        } catch (IOException e) {
            // After a restart, an earlier success is shown.
        }
    }

    /** With its last success. */
    public JobJson status(Job job, String problem) {
        Path file = folder().resolve(job.id() + ".ok");
        try {
            return new JobJson(
                    job.id(),
                    job.kind(),
                    job.subject(),
                    true,
                    Files.readString(file),
                    Files.getLastModifiedTime(file).toMillis(),
                    problem);
        } catch (IOException none) {
            return new JobJson(job.id(), job.kind(), job.subject(), true, "", 0, problem);
        }
    }
}
