package org.nonos.mesh.capsule.wasi;

import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.protocol.wire.Decoded;

/** The functions in which the profiles differ: clocks, polling, descriptors, paths and sockets. */
interface SystemCalls {
    /** Returns an {@link Errno}. */
    int call(String name, long[] args);

    /** What the module has left in its output folder. */
    Decoded<RunFiles> outputFiles(long maxBytes);
}
