package org.nonos.mesh.kit.loop;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.trace.TraceContext;

/** This record pairs an input or an effect with the trace that caused it. The loop holds the trace, so no core can put it into a message. */
record Traced<T>(T value, @Nullable TraceContext trace) {

    static <T> Traced<T> now(T value) {
        return new Traced<>(value, TraceContext.current());
    }

    void handle(Consumer<T> handler) {
        if (trace == null) {
            handler.accept(value);
        } else {
            trace.run(() -> handler.accept(value));
        }
    }
}
