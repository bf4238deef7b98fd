package org.nonos.mesh.discovery;

/** Due every so often, from the first time it is asked; more rarely in a large mesh. */
final class Periodic {

    private final long smallMeshMillis;
    private final long largeMeshMillis;
    private long nextMillis = Long.MIN_VALUE;

    Periodic(long smallMeshMillis, long largeMeshMillis) {
        this.smallMeshMillis = smallMeshMillis;
        this.largeMeshMillis = largeMeshMillis;
    }

    boolean due(long nowMillis, boolean largeMesh) {
        if (nowMillis < nextMillis) {
            return false;
        }
        boolean begun = nextMillis != Long.MIN_VALUE;
        nextMillis = nowMillis + (largeMesh ? largeMeshMillis : smallMeshMillis);
        return begun;
    }

    long nextMillis(long nowMillis) {
        return nextMillis == Long.MIN_VALUE ? nowMillis + smallMeshMillis : nextMillis;
    }
}
