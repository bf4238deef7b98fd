package org.nonos.mesh.gateway.forwarding;

import java.util.List;
import org.nonos.mesh.protocol.fee.FareOrder;

/** A stream over a circuit of {@link TestPlanes} whose two ends send as many cells as they are told, and read all. */
final class PaidStream {

    private final TestPlanes mesh;
    private final End near;
    private final End far;

    private final class End {
        final int node;
        final long stream;
        int sent;
        int leave;
        int looked;
        int heard;

        End(int node, long stream) {
            this.node = node;
            this.stream = stream;
        }

        /** False when nothing has happened. */
        boolean look() {
            List<ForwardingEffect> seen = mesh.seen.get(mesh.ids.get(node));
            int before = looked;
            while (looked < seen.size()) {
                switch (seen.get(looked++)) {
                    case ForwardingEffect.StreamWritable it when it.stream() == stream -> leave += it.pieces();
                    case ForwardingEffect.StreamData it
                    when it.stream() == stream -> {
                        heard++;
                        mesh.put(node, new ForwardingInput.StreamTaken(stream, 1));
                    }
                    default -> {}
                }
            }
            return looked > before;
        }
    }

    /** @param handle of the circuit, and the stream's number at the origin */
    PaidStream(TestPlanes mesh, int origin, long handle, FareOrder fare, int... path) {
        this.mesh = mesh;
        mesh.build(origin, handle, fare, path);
        mesh.put(origin, new ForwardingInput.OpenStream(handle, handle, "state"));
        mesh.run();
        this.near = new End(origin, handle);
        this.far = new End(path[path.length - 1], mesh.served(path[path.length - 1]));
    }

    /** Answers how many arrived. */
    int download(int cells) {
        return send(far, near, cells);
    }

    int upload(int cells) {
        return send(near, far, cells);
    }

    private int send(End from, End to, int cells) {
        int goal = from.sent + cells;
        int before = to.heard;
        for (boolean moved = true; moved; ) {
            moved = from.look() | to.look();
            // A few at a time, so that fares are agreed on while cells flow.
            for (int few = 0; few < 8 && from.sent < Math.min(goal, from.leave); few++) {
                from.sent++;
                mesh.put(from.node, new ForwardingInput.StreamSend(from.stream, new byte[1]));
                moved = true;
            }
            mesh.run();
        }
        return to.heard - before;
    }
}
