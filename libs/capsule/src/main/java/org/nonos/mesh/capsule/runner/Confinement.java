package org.nonos.mesh.capsule.runner;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.nonos.mesh.protocol.wire.Hashes;
import org.objectweb.asm.Type;

/**
 * The second wall, should engine or JVM have a hole: a seccomp filter (seccomp(2)) after which this process can open no file and no
 * socket, and start or signal no process. For Linux on x86-64.
 */
final class Confinement {
    private static final int PRCTL = 157;
    private static final int SET_NO_NEW_PRIVS = 38;
    private static final int SECCOMP = 317;
    private static final int SET_MODE_FILTER = 1;
    private static final int NO_OPERATION = -1;
    private static final int ALL_THREADS = 1;
    private static final int CLONE = 56;
    private static final long CLONE_THREAD = 0x10000;
    private static final long X86_64 = 0xc000_003eL;

    private static final List<List<Integer>> ALLOWED = List.of(
            List.of(0, 1, 3, 5, 8, 17, 20), // read, write, close, fstat, lseek, pread64, writev: on what is open
            List.of(9, 10, 11, 12, 25, 28), // mmap, mprotect, munmap, brk, mremap, madvise
            List.of(13, 14, 15, 219), // handlers and masks of signals
            List.of(24, 39, 186, 202, 204, 273, 334), // threads
            List.of(35, 96, 98, 99, 228, 229, 230), // time, and the use of resources
            List.of(60, 231)); // exit

    // Classic BPF.
    private static final int LOAD = 0x20;
    private static final int IF_EQUAL = 0x15;
    private static final int IF_BITS = 0x45;
    private static final int RETURN = 0x06;
    private static final long ALLOW = instruction(RETURN, 0, 0, 0x7fff_0000L);

    /** ENOSYS, so that the C library falls back from clone3, whose flags no filter can see. */
    private static final long REFUSE = instruction(RETURN, 0, 0, 0x0005_0000L | 38);

    private Confinement() {}

    static boolean isSupported() {
        return System.getProperty("os.name").equals("Linux")
                && System.getProperty("os.arch").equals("amd64");
    }

    /**
     * False where this system has no such thing, or does not allow it.
     *
     * @param before runs while the filter is made, and may still open files
     */
    static boolean enter(Runnable before) {
        return call(SET_MODE_FILTER, before);
    }

    /** Takes the same way as {@link #enter}, but with an operation that the kernel does not know, so that nothing is confined. */
    static void rehearse() {
        call(NO_OPERATION, () -> {});
    }

    @SuppressWarnings("restricted")
    private static boolean call(int operation, Runnable before) {
        if (!isSupported()) {
            return false;
        }
        // Each of the three takes a good part of a runner's start.
        CompletableFuture<Void> opened =
                CompletableFuture.allOf(inNewThread(before), inNewThread(Confinement::openWhatIsNeeded));
        Linker linker = Linker.nativeLinker();
        MethodHandle call = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("syscall"),
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                Linker.Option.firstVariadicArg(1));
        try (Arena arena = Arena.ofConfined()) {
            long[] filter = filter();
            long program = arena.allocateFrom(
                            JAVA_LONG,
                            filter.length,
                            arena.allocateFrom(JAVA_LONG, filter).address())
                    .address();
            boolean allowed = succeeds(call, PRCTL, SET_NO_NEW_PRIVS, 1, 0);
            opened.join();
            return allowed && succeeds(call, SECCOMP, operation, ALL_THREADS, program);
        }
    }

    private static CompletableFuture<Void> inNewThread(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }

    private static boolean succeeds(MethodHandle call, long number, long first, long second, long third) {
        try {
            return (long) call.invokeExact(number, first, second, third, 0L, 0L) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * The JVM opens jars and its security settings when it first wants them, and likewise the library that verifies class files
     * as old as ASM's.
     */
    private static void openWhatIsNeeded() {
        // Read as resources, jars are opened a second time; the compiler reads classes of its own so.
        try {
            for (URL manifest : Collections.list(ClassLoader.getSystemResources("META-INF/MANIFEST.MF"))) {
                manifest.openStream().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Hashes.newSha256();
        Type.getDescriptor(Confinement.class);
    }

    /** Loads are from struct seccomp_data: the call's number at 0, the architecture at 4, the first argument at 16. */
    private static long[] filter() {
        LongStream.Builder code = LongStream.builder();
        code.add(instruction(LOAD, 0, 0, 4))
                .add(instruction(IF_EQUAL, 1, 0, X86_64))
                .add(REFUSE)
                .add(instruction(LOAD, 0, 0, 0));
        ALLOWED.stream()
                .flatMap(List::stream)
                .forEach(number -> code.add(instruction(IF_EQUAL, 0, 1, number)).add(ALLOW));
        return code.add(instruction(IF_EQUAL, 0, 3, CLONE))
                .add(instruction(LOAD, 0, 0, 16))
                .add(instruction(IF_BITS, 0, 1, CLONE_THREAD))
                .add(ALLOW)
                .add(REFUSE)
                .build()
                .toArray();
    }

    private static long instruction(long code, long skipIfSo, long skipIfNot, long operand) {
        return code | skipIfSo << 16 | skipIfNot << 24 | operand << 32;
    }
}
