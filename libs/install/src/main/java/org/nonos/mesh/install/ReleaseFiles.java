package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nonos.mesh.admin.zone.ReadJson;

/** Puts the files of a release at a follow's output path, either in place or in a folder of their own. */
public interface ReleaseFiles {
    /**
     * Compares the output path with the release that was installed.
     *
     * @param thorough whether to read even the files whose size and time are unchanged
     * @return false if the release must be installed again, for example because a file is missing
     * @throws InstallFailure if a file was edited in a folder that is not atomic, or was added without being allowed
     */
    boolean verify(boolean thorough) throws IOException;

    /**
     * Downloads a release, and leaves the output path as it is.
     *
     * @throws InstallFailure if the output path would not hold exactly this release after {@link #commit}
     */
    void stage(ReadJson read, VersionSource source) throws IOException, InterruptedException;

    /** Stages the previous release if it was kept and holds this capsule, unpacked and unedited, so that an undo needs no download. */
    boolean stagePrevious(ReadJson read) throws IOException;

    /** Returns the folder in which the staged release can be tried, or nothing if the installed release has the same files. */
    Optional<Path> candidate();

    /** Returns whether the staged release is still whole and unedited, after a program has run in its folder. */
    boolean isCandidateIntact() throws IOException;

    /**
     * Says what the operator should know about an application's files.
     *
     * @param dataLeft whether the installed release lacks some of those files
     */
    record Warning(String sentence, boolean dataLeft) {}

    default Optional<Warning> warning() {
        return Optional.empty();
    }

    /** Brings into the installed release what a program has written in a replaced one. Call it when that program may have ended. */
    default void collect() throws IOException {}

    /**
     * Makes the staged release the installed one.
     *
     * @param goesBack whether this is an undo, which nothing holds up
     * @throws InstallFailure if the switch would leave an application's files behind
     */
    FollowOutcome commit(boolean goesBack) throws IOException;

    /**
     * Puts back what the output path held before the last switch, and returns false if there is nothing that may come back.
     *
     * @param proved is present if a proof is required, and says whether a capsule has one; its folder must then be unedited too
     * @param sources returns the files of a capsule, which are needed if its folder is damaged
     */
    boolean restorePrevious(Optional<Predicate<String>> proved, Function<String, VersionSource> sources)
            throws IOException, InterruptedException;

    /** Does what a switch has left for later, such as deleting old releases. Call it once the hook has run and the switch is reported. */
    default void tidy() throws IOException {}

    /** Deletes a staged release unless it is this one. */
    void discardUnless(String contentId) throws IOException;

    /** Returns whether the installed version consists of one file. */
    boolean isSingleFile();
}
