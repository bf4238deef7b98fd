package org.nonos.mesh.apps.sharing.zone.node;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;

/** What one node of a {@link VirtualMesh} can reach. A reply that is tampered to null breaks the stream. */
public record VirtualNetwork(VirtualMesh mesh, VirtualNode from) implements ZoneNetwork {
    public record Sent(Destination to, Isolation isolation, Class<?> kind) {
        boolean isDirect() {
            return to instanceof Destination.Mirror it && isolation.direct().contains(it.node());
        }
    }

    /** Without a stack trace for each of millions of attempts. */
    private static final class Unreachable extends IOException {
        private static final long serialVersionUID = 1L;

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    @Override
    public boolean isLineSlow() {
        return from.onSlowLine;
    }

    @Override
    public boolean isOffline() {
        return from.unlinked;
    }

    @Override
    public ZoneRing ring() {
        return mesh.ring(from.partition);
    }

    @Override
    public ZoneConnection open(Destination destination, Isolation isolation) {
        Queue<ZoneRequest> unanswered = new ArrayDeque<>();
        return new ZoneConnection() {
            @Override
            public void send(List<? extends ZoneRequest> requests) {
                unanswered.addAll(requests);
                if (mesh.folder.isPresent()) {
                    requests.forEach(it -> from.sent.add(new Sent(destination, isolation, it.getClass())));
                }
            }

            @Override
            public ZoneReply receive() throws IOException {
                return answer(destination, unanswered.remove()).orElseThrow(Unreachable::new);
            }

            @Override
            public void close() {}
        };
    }

    private Optional<ZoneReply> answer(Destination destination, ZoneRequest request) {
        from.beforeRequest.accept(request);
        VirtualNode to = switch (destination) {
            case Destination.Directory it -> mesh.nodes.get(it.node());
            case Destination.Mirror it -> mesh.nodes.get(it.node());
            case Destination.Owner it ->
                List.copyOf(mesh.nodes.values()).stream()
                        .filter(node -> node.services.containsKey(it.service()))
                        .findFirst()
                        .orElse(null);
        };
        if (to == null || !from.reaches(to)) {
            return Optional.empty();
        }
        if (mesh.folder.isEmpty()) {
            return Optional.of(to.roles.responder().answer(request));
        }
        ScriptedPipe pipe = new ScriptedPipe(List.of(RequestCodec.encode(request)), () -> {});
        try {
            if (!mesh.encodes && !(destination instanceof Destination.Owner)) {
                return Optional.of(to.roles.responder().answer(request));
            }
            (destination instanceof Destination.Owner it ? to.services.get(it.service()) : to.roles.server())
                    .serve(pipe);
        } catch (VirtualNode.Killed e) {
            return Optional.empty();
        }
        return pipe.replies.stream().findFirst().map(to.tamper);
    }
}
