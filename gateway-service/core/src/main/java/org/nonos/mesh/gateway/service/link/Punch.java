package org.nonos.mesh.gateway.service.link;

import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * One half of a simultaneous open (RFC 9293 §3.5) through two NATs: dials from the port that the peer was told of, while the
 * peer does the same. Lives on one event loop.
 */
final class Punch implements LinkDialer.Attempt {

    /** A router that answers with a reset is tried so often. */
    private static final int MOST_TRIES = 50;

    private static final long LIFE_MILLIS = 6_000;

    private final NodeId peer;
    private final InetSocketAddress address;
    private final int fromPort;
    private final boolean server;
    private final LinkDialer dialer;
    private final EventLoop loop;
    private Optional<ChannelFuture> connecting = Optional.empty();
    private int triesLeft = MOST_TRIES;

    /** @param server the role in TLS, which must stand before the first byte: the higher id's */
    Punch(NodeId peer, InetSocketAddress address, int fromPort, boolean server, LinkDialer dialer, EventLoop loop) {
        this.peer = peer;
        this.address = address;
        this.fromPort = fromPort;
        this.server = server;
        this.dialer = dialer;
        this.loop = loop;
    }

    void begin(int waitMillis, int retryMillis) {
        loop.schedule(() -> connect(retryMillis), waitMillis, TimeUnit.MILLISECONDS);
        loop.schedule(
                () -> {
                    cancel();
                    dialer.failed(peer, this, LinkEnd.UNREACHABLE);
                },
                waitMillis + LIFE_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private void connect(int retryMillis) {
        if (triesLeft-- > 0) {
            connecting = dialer.connect(address, fromPort, opening());
            connecting.ifPresent(future -> future.addListener(done -> {
                if (!done.isSuccess()) {
                    loop.schedule(() -> connect(retryMillis), retryMillis, TimeUnit.MILLISECONDS);
                }
            }));
        }
    }

    boolean isWith(InetAddress host) {
        return address.getAddress().equals(host);
    }

    Opening opening() {
        return new Opening(server, peer, dialer.nextSequence(), true, _ -> {});
    }

    @Override
    public void cancel() {
        loop.execute(() -> {
            triesLeft = 0;
            connecting.ifPresent(future -> future.cancel(false));
        });
    }
}
