package org.nonos.mesh.fuzz;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What Jazzer calls; its argument is the target's name. */
public final class JazzerEntry {

    private static @Nullable Subject subject;

    private JazzerEntry() {}

    public static void fuzzerInitialize(String[] arguments) {
        subject = Subject.named(arguments[0]);
    }

    public static void fuzzerTestOneInput(byte[] input) {
        Objects.requireNonNull(subject).check().accept(input);
    }
}
