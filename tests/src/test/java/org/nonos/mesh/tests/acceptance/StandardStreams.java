package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Gives commands that run side by side in this JVM their own standard streams. */
final class StandardStreams {

    private static final PerThread OUT = new PerThread(System.out);
    private static final PerThread ERR = new PerThread(System.err);

    static {
        System.setOut(new PrintStream(OUT, true, UTF_8));
        System.setErr(new PrintStream(ERR, true, UTF_8));
        // The real one carries Maven's messages to this JVM.
        System.setIn(new ByteArrayInputStream(new byte[0]));
    }

    private StandardStreams() {}

    /** Collects what the command prints, on this thread and on those that it starts. */
    static Typed capture(IntSupplier command) {
        ByteArrayOutputStream out = OUT.redirect();
        ByteArrayOutputStream err = ERR.redirect();
        try {
            return new Typed(command.getAsInt(), out.toString(UTF_8), err.toString(UTF_8));
        } finally {
            OUT.restore();
            ERR.restore();
        }
    }

    /** One command at a time: input is read by the HTTP client's threads, which inherit nothing. */
    static synchronized Typed withInput(byte[] input, Supplier<Typed> command) {
        InputStream empty = System.in;
        System.setIn(new ByteArrayInputStream(input));
        try {
            return command.get();
        } finally {
            System.setIn(empty);
        }
    }

    private static final class PerThread extends OutputStream {

        private final OutputStream original;

        /** A reference, so that the redirection also ends for a pooled thread that outlives the command. */
        @SuppressWarnings("ThreadLocalUsage") // Both instances are static.
        private final InheritableThreadLocal<AtomicReference<OutputStream>> target = new InheritableThreadLocal<>();

        PerThread(OutputStream original) {
            this.original = original;
        }

        ByteArrayOutputStream redirect() {
            ByteArrayOutputStream captured = new ByteArrayOutputStream();
            target.set(new AtomicReference<>(captured));
            return captured;
        }

        void restore() {
            target.get().set(original);
        }

        private OutputStream current() {
            AtomicReference<OutputStream> redirected = target.get();
            return redirected == null ? original : redirected.get();
        }

        @Override
        public void write(int oneByte) throws IOException {
            current().write(oneByte);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            current().write(bytes, offset, length);
        }

        @Override
        public void flush() throws IOException {
            current().flush();
        }
    }
}
