package org.nonos.mesh.apps.releases.service.label;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.apps.sharing.service.zone.StateCopies;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads a held capsule from the state layer in blocks, so that the many small reads of a ZIP directory cost few calls. */
final class HeldBytes implements ArchiveBytes {
    private static final int BLOCK_BYTES = 256 * 1024;
    private static final int MAX_BLOCKS = 8;

    private final LayerCalls layers;
    private final Bytes32 id;
    private final long length;
    private final Map<Long, byte[]> blocks = new BoundedMap<>(MAX_BLOCKS);

    HeldBytes(LayerCalls layers, Bytes32 id, long length) {
        this.layers = layers;
        this.id = id;
        this.length = length;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public synchronized void read(long position, byte[] target, int offset, int wanted) {
        int done = 0;
        while (done < wanted) {
            int from = (int) ((position + done) % BLOCK_BYTES);
            int count = Math.min(wanted - done, BLOCK_BYTES - from);
            System.arraycopy(
                    blocks.computeIfAbsent(position + done - from, this::load), from, target, offset + done, count);
            done += count;
        }
    }

    private byte[] load(long start) {
        ContentRequest request = ContentRequest.newBuilder()
                .setCapsuleId(StateCopies.bytes(id))
                .setOffset(start)
                .setMaxBytes(BLOCK_BYTES)
                .build();
        List<ByteString> parts = new ArrayList<>();
        try {
            StateGrpc.newBlockingStub(layers.channel(Layer.STATE))
                    .withDeadlineAfter(LayerCalls.LONG)
                    .content(request)
                    .forEachRemaining(part -> parts.add(part.getData()));
        } catch (StatusRuntimeException e) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNREACHABLE, CallFailure.of(e).detail());
        }
        return ByteString.copyFrom(parts).toByteArray();
    }
}
