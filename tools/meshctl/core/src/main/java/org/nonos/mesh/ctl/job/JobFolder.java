package org.nonos.mesh.ctl.job;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.migration.JobMigrations;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileLocks;

/** The kept jobs of a data folder: {@code jobs/ID.json}, and {@code ID.ok} with the version and the time of the last success. While a follow fails, {@code ID.problem} says why. */
public record JobFolder(Path data) {
    private static final int MAX_JOBS = 64;
    private static final String RESTORED = "The job was restored from a backup, so its folder keeps its version.";

    Path folder() {
        return data.resolve("jobs");
    }

    /** Returns whether a node runs that answers a {@link FirstRoundRequest}. Its {@code JobSupervisor} holds this lock. */
    public boolean isSupervised() {
        try (FileChannel channel = FileChannel.open(folder().resolve("supervisor/lock"), StandardOpenOption.WRITE)) {
            return FileLocks.tryLockByte(channel, 0, false) == null;
        } catch (IOException _) {
            return false;
        }
    }

    public void save(Job job) throws IOException {
        if (ids().size() >= MAX_JOBS && !ids().contains(job.id())) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "this node keeps " + MAX_JOBS + " watches and follows; end one with mesh service forget");
        }
        NodeFolder.make(folder());
        storeProblem(job.id(), "");
        write(job, () -> true);
    }

    /** Replaces a job, unless its user has forgotten it or kept another in its place meanwhile. Returns whether it did. */
    public boolean replace(Job before, Job after) throws IOException {
        return write(after, () -> read(before.id()).equals(Optional.of(before)));
    }

    /** Ends the follows of labels until they are confirmed, because their options may be weaker than those given after the backup. */
    public void holdRestored() throws IOException {
        for (String id : ids()) {
            Optional<Job> follow = readActive(id).filter(it -> it.kind().equals("follow") && mayFollowReleases(it));
            if (follow.isPresent()) {
                String required = follow.get().arguments().stream()
                        .filter(it -> it.startsWith("--require="))
                        .collect(Collectors.joining(" "));
                replace(
                        follow.get(),
                        follow.get()
                                .end(RESTORED
                                        + (required.isEmpty()
                                                ? " It names no requirement."
                                                : " It has " + required + ".")
                                        + " If that still holds, run mesh capsule confirm folder-" + id
                                        + ". Otherwise give its command again with --keep."));
            }
        }
    }

    private static boolean mayFollowReleases(Job job) {
        try {
            ReadTarget target = ReadTarget.parse(job.input());
            return target.hasLabels()
                    || target.name().filter(it -> it.contains(".")).isPresent();
        } catch (CtlFailure _) {
            return false;
        }
    }

    /** Returns whether {@link #holdRestored} has ended this job. */
    public static boolean isHeld(Job job) {
        return job.ended().startsWith(RESTORED);
    }

    /** Lets a job that {@link #holdRestored} has ended go on, and returns it. */
    public Job confirm(String id) throws IOException {
        Job job = read(id).filter(it -> !it.hasEnded() || isHeld(it))
                .orElseThrow(() -> new CtlFailure(
                        ExitCode.NOT_FOUND,
                        "no job " + id + " waits for a confirmation; mesh service jobs lists the jobs"));
        replace(job, job.end(""));
        return job;
    }

    /** Stores and returns a kept watch as {@link Watch#upgraded} leaves it. */
    public Job upgrade(Job watch, SourceJson remembered) throws IOException {
        Watch upgraded = Watch.of(watch).upgraded(remembered);
        return !upgraded.source().equals(watch.source()) && replace(watch, upgraded.toJob()) ? upgraded.toJob() : watch;
    }

    private boolean write(Job job, BooleanSupplier condition) throws IOException {
        migrate();
        return locked(() -> {
            boolean holds = condition.getAsBoolean();
            if (holds) {
                DurableFiles.replace(folder().resolve(job.id() + ".json"), job.toBytes());
            }
            return holds;
        });
    }

    private void migrate() throws IOException {
        JobMigrations migrations = new JobMigrations(folder());
        if (migrations.isDue()) {
            locked(() -> {
                migrations.run();
                return true;
            });
        }
    }

    @FunctionalInterface
    private interface Change {
        boolean make() throws IOException;
    }

    /** A file lock keeps out other processes, and the monitor keeps out other threads. */
    private boolean locked(Change change) throws IOException {
        synchronized (JobFolder.class) {
            try (FileChannel channel = FileChannel.open(
                            folder().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock _ = FileLocks.lockByte(channel, 0, false)) {
                return change.make();
            }
        }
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
            if (!isRemoved(id)) {
                migrate();
            }
            return Job.parse(Files.readAllBytes(folder().resolve(id + ".json")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the job if it is stored and has not ended for good. */
    public Optional<Job> readActive(String id) {
        return read(id).filter(it -> !it.hasEnded());
    }

    /** Returns whether the job's file is known to be gone. A job whose file is damaged or unreadable has not been removed. */
    public boolean isRemoved(String id) {
        return Files.notExists(folder().resolve(id + ".json"));
    }

    public void remove(String id) throws IOException {
        locked(() -> Files.deleteIfExists(folder().resolve(id + ".json")));
        Files.deleteIfExists(folder().resolve(id + ".ok"));
        storeProblem(id, "");
    }

    /** A restart must not make a failing job look healthy until its first round has ended. */
    void storeProblem(String id, String problem) {
        try {
            if (problem.isEmpty()) {
                Files.deleteIfExists(folder().resolve(id + ".problem"));
            } else if (!isRemoved(id)) {
                Files.writeString(folder().resolve(id + ".problem"), problem);
            }
        } catch (IOException _) {
            // The running job still reports the truth.
        }
    }

    String storedProblem(String id) {
        try {
            return Files.readString(folder().resolve(id + ".problem"));
        } catch (IOException _) {
            return "";
        }
    }

    void succeeded(Job job, String version) {
        try {
            Files.writeString(folder().resolve(job.id() + ".ok"), version);
        } catch (IOException e) {
            // After a restart, an earlier success is shown.
        }
    }

    /** Adds its last success. A job that has ended no longer starts with the node, and gives the reason as its problem. */
    public JobJson status(Job job, String otherwise) {
        boolean kept = !job.hasEnded();
        String problem = kept ? otherwise : job.ended();
        Path file = folder().resolve(job.id() + ".ok");
        try {
            return new JobJson(
                    job.id(),
                    job.kind(),
                    job.subject(),
                    kept,
                    Files.readString(file),
                    Files.getLastModifiedTime(file).toMillis(),
                    problem);
        } catch (IOException none) {
            return new JobJson(job.id(), job.kind(), job.subject(), kept, "", 0, problem);
        }
    }
}
