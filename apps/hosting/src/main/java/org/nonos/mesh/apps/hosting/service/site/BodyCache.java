package org.nonos.mesh.apps.hosting.service.site;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps bodies outside the heap, from where any number of connections send them without a copy. A body is not evicted while it is being
 * sent, so the limit also covers what slow visitors hold. The caller must release each buffer that it gets.
 */
final class BodyCache {

    private static final int OVERHEAD_BYTES = 512;

    private final Map<String, ByteBuf> bodies = new LinkedHashMap<>(16, 0.75f, true);
    private long freeBytes;

    BodyCache(long maxBytes) {
        this.freeBytes = maxBytes;
    }

    synchronized Optional<ByteBuf> get(String key) {
        return Optional.ofNullable(bodies.get(key)).map(ByteBuf::retainedDuplicate);
    }

    /** Returns nothing if the bodies that are being sent leave no room. */
    synchronized Optional<ByteBuf> put(String key, byte[] body) {
        long neededBytes = (long) OVERHEAD_BYTES + body.length;
        if (!bodies.containsKey(key) && makeRoom(neededBytes)) {
            bodies.put(key, Unpooled.directBuffer(body.length, body.length).writeBytes(body));
            freeBytes -= neededBytes;
        }
        return get(key);
    }

    private boolean makeRoom(long neededBytes) {
        Iterator<ByteBuf> oldestFirst = bodies.values().iterator();
        while (freeBytes < neededBytes && oldestFirst.hasNext()) {
            ByteBuf body = oldestFirst.next();
            if (body.refCnt() == 1) {
                freeBytes += OVERHEAD_BYTES + body.capacity();
                oldestFirst.remove();
                body.release();
            }
        }
        return freeBytes >= neededBytes;
    }
}
