package org.nonos.mesh.ctl.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.protocol.wire.Hashes;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A watch or a follow, and the command that runs it.
 *
 * @param subject the zone's name or the followed folder; each has at most one job
 * @param input for standard input, where other users cannot see a link
 * @param source what a {@link Watch} shares; it has no paths for a follow, or before {@link Watch#upgraded} has given it some
 * @param ended why the job has ended for good; empty while the node is to run it
 */
public record Job(String kind, String subject, List<String> arguments, String input, SourceJson source, String ended) {
    public Job(String kind, String subject, List<String> arguments, String input) {
        this(kind, subject, arguments, input, SourceJson.NONE, "");
    }

    /** Reads the content of a job's file. The result is empty if that is damaged. */
    public static Optional<Job> parse(byte[] stored) {
        try {
            return Optional.ofNullable(JsonMapper.shared()
                    .readerFor(Job.class)
                    .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(stored));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    /** Returns the content of its file. */
    public byte[] toBytes() {
        return JsonMapper.shared().writeValueAsBytes(this);
    }

    /** Waits until nothing writes this follow's folder, and returns false if that takes more than 20 seconds. */
    public boolean awaitFolder() throws IOException {
        Polling polling = new Polling();
        while (FollowedFolder.isTaken(Path.of(subject))) {
            if (!polling.pauseWithin(Duration.ofSeconds(20))) {
                return false;
            }
        }
        return true;
    }

    public boolean hasEnded() {
        return !ended.isEmpty();
    }

    public Job end(String reason) {
        return new Job(kind, subject, arguments, input, source, reason);
    }

    public String id() {
        return idOf(kind, subject);
    }

    static String idOf(String kind, String subject) {
        return Hashes.domain("job", (kind + " " + subject).getBytes(UTF_8))
                .hex()
                .substring(0, 8);
    }

    @Override
    public String toString() {
        return "Job[]";
    }
}
