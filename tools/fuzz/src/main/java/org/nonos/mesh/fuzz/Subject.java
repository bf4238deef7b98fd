package org.nonos.mesh.fuzz;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What one run of Jazzer works on: a target, or several, with the first byte of each input saying which. */
record Subject(String name, int maxBytes, List<byte[]> seeds, Consumer<byte[]> check) {

    /** A start of Jazzer takes as long as a million inputs of most targets. */
    static final String TOGETHER = "together";

    static Subject named(String name) {
        if (name.equals(TOGETHER)) {
            return together(name, Targets.all());
        }
        List<Target<?>> group = Targets.all().stream()
                .filter(it -> name.endsWith("-") && it.name().startsWith(name))
                .toList();
        if (!group.isEmpty()) {
            return together(name, group);
        }
        Target<?> target = Targets.named(name);
        return new Subject(name, target.maxBytes(), target.seeds(), target::check);
    }

    private static Subject together(String name, List<Target<?>> all) {
        List<byte[]> seeds = IntStream.range(0, all.size())
                .boxed()
                .flatMap(number -> all.get(number).seeds().stream().map(seed -> Samples.numbered(number, seed)))
                .toList();
        return new Subject(
                name, 1 + all.stream().mapToInt(Target::maxBytes).max().orElseThrow(), seeds, input -> {
                    if (input.length > 0) {
                        Target<?> target = all.get((input[0] & 0xff) % all.size());
                        target.check(Arrays.copyOfRange(input, 1, Math.min(input.length, 1 + target.maxBytes())));
                    }
                });
    }
}
