package org.nonos.mesh.kit.trace;

import io.grpc.Context;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A position in a trace, as W3C Trace Context defines it. It is stored in gRPC's {@link Context}, which gRPC restores for
 * every callback of a call.
 *
 * @param traceId 32 hexadecimal digits
 * @param spanId 16 hexadecimal digits
 * @param sampled whether the spans of this trace are exported
 */
public record TraceContext(String traceId, String spanId, boolean sampled) {

    /** The name of the header, in HTTP and in gRPC. */
    public static final String HEADER = "traceparent";

    private static final Pattern FORMAT =
            Pattern.compile("00-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})");
    private static final Context.Key<TraceContext> KEY = Context.key("mesh-trace");

    static TraceContext random() {
        return new TraceContext(randomId() + randomId(), randomId(), false);
    }

    private static String randomId() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    /** Returns null if the header is absent, malformed, or of another version than 00. */
    public static @Nullable TraceContext ofHeader(@Nullable String header) {
        if (header == null) {
            return null;
        }
        Matcher parts = FORMAT.matcher(header);
        return parts.matches()
                ? new TraceContext(parts.group(1), parts.group(2), (HexFormat.fromHexDigits(parts.group(3)) & 1) == 1)
                : null;
    }

    String header() {
        return "00-" + traceId + "-" + spanId + (sampled ? "-01" : "-00");
    }

    /** Returns the trace for which this thread is working, or null during background work. */
    public static @Nullable TraceContext current() {
        return KEY.get();
    }

    /** Lets work for another thread continue the current trace. The work inherits no deadline and no cancellation. */
    public static Runnable carry(Runnable work) {
        TraceContext trace = current();
        return trace == null ? work : () -> trace.run(work);
    }

    /** Runs the work on this thread as a part of this trace. */
    public void run(Runnable work) {
        grpcContext().run(work);
    }

    Context grpcContext() {
        return Context.current().withValue(KEY, this);
    }
}
