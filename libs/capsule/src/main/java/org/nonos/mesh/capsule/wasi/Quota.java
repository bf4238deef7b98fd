package org.nonos.mesh.capsule.wasi;

/** An amount that a run's file system may use; beyond it, a call fails with ENOSPC. */
final class Quota {
    private long left;

    Quota(long limit) {
        this.left = limit;
    }

    /** @param amount negative to give some back */
    void take(long amount) {
        ErrnoException.require(amount <= left, Errno.NOSPC);
        left -= amount;
    }
}
