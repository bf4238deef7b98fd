package org.nonos.mesh.ctl.run;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the operator tells the node's JVM.
 *
 * @param arguments for its command line, from MESH_JAVA_OPTS
 * @param variables the texts of JDK_JAVA_OPTIONS and JAVA_TOOL_OPTIONS, which the JVM reads by itself, before its command
 *     line: whatever that says again wins
 */
record JvmOptions(List<String> arguments, List<String> variables) {

    private static final Pattern COLLECTOR = Pattern.compile("-XX:[+-]Use\\w+GC");
    private static final Pattern HEAP = Pattern.compile("-Xmx.*|-XX:(?:MaxHeapSize|MaxRAM|MaxRAMPercentage)=.*");
    private static final Pattern FIRST_HEAP = Pattern.compile("-Xms.*|-XX:(?:InitialHeapSize|InitialRAMPercentage)=.*");

    /** The least may not lie above the most, so the operator's one replaces both of ours. */
    private static final Pattern FREE_HEAP = Pattern.compile("-XX:M(?:in|ax)HeapFreeRatio=.*");

    static JvmOptions of(Map<String, String> environment) {
        return new JvmOptions(
                words(environment.getOrDefault("MESH_JAVA_OPTS", "")),
                Stream.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS")
                        .map(name -> environment.getOrDefault(name, ""))
                        .toList());
    }

    /** With further arguments for the command line. */
    JvmOptions and(String... more) {
        return new JvmOptions(
                Stream.concat(arguments.stream(), Arrays.stream(more)).toList(), variables);
    }

    /** Whether the operator has decided what this flag of ours is about. */
    boolean decide(String flag) {
        return Stream.concat(arguments.stream(), variables.stream().flatMap(text -> words(text).stream()))
                .anyMatch(own -> subject(own).equals(subject(flag)));
    }

    /** Options of one subject exclude each other, or the last of them counts. */
    private static String subject(String option) {
        if (COLLECTOR.matcher(option).matches()) {
            return "collector";
        }
        if (option.startsWith("-XX:CompileCommand=")) {
            // These add up.
            return option;
        }
        if (FREE_HEAP.matcher(option).matches()) {
            return "free heap";
        }
        if (FIRST_HEAP.matcher(option).matches()) {
            return "first heap";
        }
        return HEAP.matcher(option).matches() ? "heap" : option.replaceFirst("^-XX:[+-]?(\\w+).*", "$1");
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.strip().split("\\s+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
