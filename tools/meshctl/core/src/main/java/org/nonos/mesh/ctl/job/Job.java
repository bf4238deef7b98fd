package org.nonos.mesh.ctl.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * A watch or a follow, and the command that runs it.
 *
 * @param subject the zone's name or the followed folder; each has at most one job
 * @param input for standard input, where other users cannot see a link
 */
public record Job(String kind, String subject, List<String> arguments, String input) {
    public String id() {
        return Hashes.domain("job", (kind + " " + subject).getBytes(UTF_8))
                .hex()
                .substring(0, 8);
    }

    @Override
    public String toString() {
        return "Job[]";
    }
}
