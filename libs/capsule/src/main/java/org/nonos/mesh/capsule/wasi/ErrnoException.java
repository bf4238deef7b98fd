package org.nonos.mesh.capsule.wasi;

/** Ends one WASI call with an {@link Errno}; the module goes on. */
final class ErrnoException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final int errno;

    ErrnoException(int errno) {
        super(null, null, false, false);
        this.errno = errno;
    }

    static void require(boolean condition, int errno) {
        if (!condition) {
            throw new ErrnoException(errno);
        }
    }
}
