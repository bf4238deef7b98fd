package org.nonos.mesh.admin.run;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to run a program.
 *
 * @param allow any of clock, random and unconfined, with commas between them
 * @param seconds time limit, 1 to 60; null: 60
 * @param steps step limit; null: the node's
 * @param environment each as NAME=value
 * @param programName {@code argv[0]}; null: capsule
 */
public record RunOptions(
        List<String> arguments,
        String allow,
        @Nullable Integer seconds,
        @Nullable Long steps,
        List<String> environment,
        @Nullable String programName) {

    /** No arguments, no permissions, and the node's limits. */
    public static final RunOptions DEFAULT = new RunOptions(List.of(), "", null, null);

    /** Without an environment. */
    public RunOptions(List<String> arguments, String allow, @Nullable Integer seconds, @Nullable Long steps) {
        this(arguments, allow, seconds, steps, List.of(), null);
    }
}
