package org.nonos.mesh.capsule;

import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * What a run that ended by itself came to. Hashes are SHA-256.
 *
 * @param files see {@link RunFiles#hash}
 */
public record RunDigest(Bytes32 output, Bytes32 errors, int exitCode, long steps, Bytes32 memory, Bytes32 files) {

    /** The parts in which another differs, in words. */
    public List<String> differences(RunDigest other) {
        return Stream.of(
                        output.equals(other.output) ? "" : "output",
                        errors.equals(other.errors) ? "" : "standard error",
                        files.equals(other.files) ? "" : "output files",
                        exitCode == other.exitCode ? "" : "exit code",
                        steps == other.steps ? "" : "steps",
                        memory.equals(other.memory) ? "" : "final memory")
                .filter(part -> !part.isEmpty())
                .toList();
    }
}
