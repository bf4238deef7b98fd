package org.nonos.mesh.ctl.follow;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.rollout.writer.FollowSpec;

/**
 * What the user has asked of a followed folder.
 *
 * @param spec holds the options that the node applies; if it requires nothing, the folder keeps its earlier requirement
 * @param every how often the label is read, or zero if the pauses adapt
 * @param dropRequirement whether the folder is to forget its earlier requirement
 * @param unpack whether each release is a ZIP file that is unpacked
 * @param ignored matches the paths that are not carried to the next release, and that may lie beside a release although a proof is required
 * @param persisted holds the paths that the application keeps through all releases
 */
public record FolderTerms(
        FollowSpec spec,
        Duration every,
        boolean dropRequirement,
        boolean unpack,
        BiPredicate<String, Boolean> ignored,
        List<String> persisted,
        Hooks hooks) {

    /**
     * Holds the user's commands.
     *
     * @param check must succeed in a release's folder before the switch
     * @param exec runs after the switch
     * @param retry whether a release that was rolled back gets another attempt
     * @param health must succeed for as long as the release runs
     */
    public record Hooks(
            Optional<UpdateHook> check, Optional<UpdateHook> exec, boolean retry, Optional<HealthCheck> health) {

        public Hooks(Optional<UpdateHook> check, Optional<UpdateHook> exec, boolean retry) {
            this(check, exec, retry, Optional.empty());
        }

        /** Returns a text that changes with the commands that start a release, or nothing if there are none. */
        Optional<String> startFingerprint() {
            return Stream.concat(exec.stream(), health.map(HealthCheck::probe).stream())
                    .map(UpdateHook::fingerprint)
                    .reduce(String::concat);
        }
    }

    public List<String> required() {
        return spec.terms().required();
    }

    /** Returns whether {@link #ignored} matches the path, or a folder above it. */
    boolean ignores(String path, boolean isFolder) {
        return ignored.test(path, isFolder)
                || IntStream.range(0, path.length())
                        .anyMatch(end -> path.charAt(end) == '/' && ignored.test(path.substring(0, end), true));
    }
}
