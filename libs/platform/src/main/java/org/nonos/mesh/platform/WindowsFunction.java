package org.nonos.mesh.platform;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/** A function of a Windows system library, for what Java has no call for. */
public final class WindowsFunction {
    private final MethodHandle handle;

    @SuppressWarnings("restricted")
    public WindowsFunction(String library, String name, MemoryLayout result, MemoryLayout... arguments) {

        handle = Linker.nativeLinker()
                .downcallHandle(
                        SymbolLookup.libraryLookup(OperatingSystem.windowsFile(library + ".dll"), Arena.global())
                                .findOrThrow(name),
                        FunctionDescriptor.of(result, arguments));
    }

    public long call(Object... arguments) {
        try {
            return ((Number) handle.invokeWithArguments(arguments)).longValue();
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a call into Windows failed", e);
        }
    }
}
