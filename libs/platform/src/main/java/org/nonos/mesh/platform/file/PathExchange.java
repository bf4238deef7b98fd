package org.nonos.mesh.platform.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;

/** Swaps two names in one step with Linux's {@code renameat2}, for which Java has no call. */
public final class PathExchange {
    private static final int AT_FDCWD = -100;
    private static final int RENAME_EXCHANGE = 2;

    @SuppressWarnings("restricted")
    private static final Optional<MethodHandle> RENAME = Linker.nativeLinker()
            .defaultLookup()
            .find("renameat2")
            .map(it -> Linker.nativeLinker()
                    .downcallHandle(
                            it, FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT)));

    private PathExchange() {}

    /** Returns false, and changes nothing, if the system or the file system cannot swap these paths. */
    public static boolean swap(Path one, Path other) {
        try (Arena arena = Arena.ofConfined()) {
            return RENAME.isPresent()
                    && (int) RENAME.get()
                                    .invokeExact(
                                            AT_FDCWD,
                                            arena.allocateFrom(one.toString()),
                                            AT_FDCWD,
                                            arena.allocateFrom(other.toString()),
                                            RENAME_EXCHANGE)
                            == 0;
        } catch (Throwable e) {
            throw new IllegalStateException("renameat2 could not be called", e);
        }
    }
}
