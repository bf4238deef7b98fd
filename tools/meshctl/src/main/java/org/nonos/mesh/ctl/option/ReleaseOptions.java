package org.nonos.mesh.ctl.option;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import picocli.CommandLine.Option;

/** The commands that move a label share these options. */
public final class ReleaseOptions {
    private ReleaseOptions() {}

    /** Sets how many releases a label keeps. */
    public static final class Retain {
        @Option(
                names = "--retain",
                paramLabel = "N",
                description = "Keep only the label's last N releases on this node, counting the new one. The label"
                        + " remembers the number. Until you give one, or after --retain all, it keeps every release.")
        @Nullable
        String typed;

        /** Returns the value for the node, or null if the label is to keep its setting. */
        public @Nullable Integer count() {
            if (typed == null) {
                return null;
            }
            if (typed.equalsIgnoreCase("all")) {
                return RolloutApi.RETAIN_ALL;
            }
            if (!typed.matches("[1-9][0-9]{0,8}") || Integer.parseInt(typed) > RolloutApi.MAX_RETAIN) {
                throw new CtlFailure(
                        ExitCode.USAGE, "--retain takes a number from 1 to " + RolloutApi.MAX_RETAIN + ", or all");
            }
            return Integer.valueOf(typed);
        }
    }

    /** Overrides the guard against a broken build. */
    public static final class Shrink {
        @Option(
                names = "--allow-shrink",
                description = "Move the label even if the release is empty or has lost most of its files.")
        public boolean allowed;
    }

    /** Overrides the guard against a capsule that followers cannot fetch. */
    public static final class Missing {
        @Option(
                names = "--allow-missing",
                description =
                        "Move the label even if this node does not know the capsule, or nobody offers it any more.")
        public boolean allowed;
    }

    /** Overrides the guard against a release that is known to be bad. It takes an id, so that a script cannot give it for all releases. */
    public static final class Retry {
        @Option(
                names = "--retry",
                paramLabel = "ID",
                description =
                        "Release this capsule or its content again, although it has failed on a server or was undone. The refusal names the id.")
        public @Nullable String capsule;
    }

    /** Switches off the patches of one move. */
    public static final class Patches {
        @Option(
                names = "--no-patches",
                description =
                        "Make no patches for this move. Followers then download more, but no public patch shows which release follows which.")
        public boolean off;

        /** Returns null unless the option was given. */
        public @Nullable Boolean noPatches() {
            return off ? true : null;
        }
    }
}
