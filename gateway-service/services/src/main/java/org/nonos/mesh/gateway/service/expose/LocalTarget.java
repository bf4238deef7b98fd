package org.nonos.mesh.gateway.service.expose;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.gateway.service.stream.BondedStreams;
import org.nonos.mesh.gateway.service.stream.LocalConnection;
import org.nonos.mesh.gateway.service.stream.TcpBridge;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.rendezvous.ServiceGreeting;

/** Joins bonded streams of far nodes with TCP services of this machine, so many at a time. */
final class LocalTarget {

    private final Semaphore free;
    private final int most;

    private final BondedStreams streams;
    private final EventLoop loop;
    private final TargetDialer dialer;

    /** @param loop carries the connections' bytes */
    LocalTarget(int maxConnections, BondedStreams streams, EventLoop loop, TargetDialer dialer) {
        this.dialer = dialer;
        this.streams = streams;
        this.loop = loop;
        this.free = new Semaphore(maxConnections);
        this.most = maxConnections;
    }

    /** A stream's first leg: greets, and carries bytes until the connection ends. */
    void open(ByteStream stream, ExposedService service) {
        if (!free.tryAcquire()) {
            stream.fail(EndReason.RESOURCE_LIMIT);
            return;
        }

        try (LocalConnection connection =
                dialer.connect(service, address -> LocalConnection.open(address, TargetDialer.CONNECT_MILLIS, loop))) {
            TcpBridge.run(connection, streams.serve(service.id(), stream), new byte[0]);
        } catch (IOException e) {
            refuse(stream);
        } finally {
            free.release();
        }
    }

    TargetDialer dialer() {
        return dialer;
    }

    /** A further leg. */
    void join(ByteStream stream, String scope) {
        streams.join(scope, stream);
    }

    /** There is nothing behind it. */
    static void refuse(ByteStream stream) {
        try {
            stream.write(new byte[] {ServiceGreeting.REFUSED.wireByte()}, 0, 1);
            stream.finish();
            // The other end has the last word; what it says is of no use any more.
            stream.read(System.nanoTime() + TargetDialer.CONNECT_MILLIS * 1_000_000L);
        } catch (StreamFailure e) {
            // It has gone already.
        } finally {
            stream.fail(EndReason.FAILED);
        }
    }

    int connections() {
        return most - free.availablePermits();
    }
}
