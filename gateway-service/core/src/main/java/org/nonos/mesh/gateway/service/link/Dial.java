package org.nonos.mesh.gateway.service.link;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * Tries a peer's addresses side by side, each with a head start on the next (RFC 8305 §5). The first that connects has the
 * handshake to itself, and the others come again if that fails. Detours are tried last, one after the other. Lives on one event loop.
 */
final class Dial implements LinkDialer.Attempt {

    private static final long HEAD_START_MILLIS = 250;

    private record Target(InetSocketAddress address, boolean fromListener) {}

    private record Successor(Collection<String> targets, Runnable begin) {}

    private final NodeId peer;
    private final LinkDialer dialer;
    private final EventLoop loop;
    private final boolean redial;
    private final Deque<Target> untried = new ArrayDeque<>();
    private final Map<Target, ChannelFuture> connecting = new LinkedHashMap<>();
    private final Set<Target> greeting = new HashSet<>();
    private final Deque<Detour> detours = new ArrayDeque<>();
    private boolean onDetour;
    private LinkEnd reason = LinkEnd.NO_USABLE_ENDPOINT;
    private boolean cancelled;
    private Optional<Successor> successor = Optional.empty();
    private int begun;

    Dial(NodeId peer, LinkDialer dialer, EventLoop loop, boolean redial) {
        this.redial = redial;
        this.peer = peer;
        this.dialer = dialer;
        this.loop = loop;
    }

    void begin(List<InetSocketAddress> addresses, List<Detour> ways) {
        loop.execute(() -> {
            detours.addAll(ways);
            boolean fromListener = dialer.dialsFromListener(peer);
            addresses.forEach(address ->
                    untried.add(new Target(address, fromListener && Endpoint.isPublic(Endpoints.format(address)))));
            next();
        });
    }

    boolean isRedial() {
        return redial;
    }

    private void next() {
        successor.filter(it -> !isConnectedTo(it.targets())).ifPresent(it -> {
            successor = Optional.empty();
            it.begin().run();
        });
        if (cancelled || onDetour || !greeting.isEmpty()) {
            return;
        }
        Target target = untried.poll();
        if (target == null) {
            if (connecting.isEmpty()) {
                nextDetour();
            }
        } else if (connecting.containsKey(target)) {
            next();
        } else {
            connect(target);
        }
    }

    private void nextDetour() {
        Detour detour = detours.poll();
        if (detour == null) {
            dialer.failed(peer, this, reason);
            return;
        }
        onDetour = true;
        dialer.connect(
                detour,
                new Opening(
                        false,
                        peer,
                        dialer.nextSequence(),
                        false,
                        end -> loop.execute(() -> {
                            onDetour = false;
                            reason = reason.isAboutRealmKey() ? reason : end;
                            next();
                        })));
    }

    private void connect(Target target) {
        Opening opening = new Opening(
                false,
                peer,
                dialer.nextSequence(),
                false,
                end -> loop.execute(() -> failed(target, end, end == LinkEnd.TLS_HANDSHAKE)));
        int fromPort = target.fromListener() ? dialer.listeningPort() : LinkSockets.ANY_PORT;
        dialer.connect(target.address(), fromPort, opening).ifPresent(future -> {
            connecting.put(target, future);
            future.addListener(_ -> loop.execute(() -> done(target, future)));
        });
        int number = ++begun;
        loop.schedule(
                () -> {
                    if (number == begun) {
                        next();
                    }
                },
                HEAD_START_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private void done(Target target, ChannelFuture future) {
        if (!connecting.remove(target, future)) {
            return;
        }
        if (future.isSuccess()) {
            greeting.add(target);
            putBack();
        } else {
            failed(
                    target,
                    LinkEnd.UNREACHABLE,
                    !(future.cause() instanceof ConnectTimeoutException
                            || future.cause() instanceof NoRouteToHostException));
        }
    }

    private void putBack() {
        connecting.entrySet().removeIf(other -> other.getValue().cancel(false) && untried.offerFirst(other.getKey()));
    }

    /** @param mayBeThePort the pair of ports may be in use still, or have met the peer's own dial, with two clients of TLS */
    private void failed(Target target, LinkEnd end, boolean mayBeThePort) {
        connecting.remove(target);
        greeting.remove(target);
        // What an address answered says more than the silence of another.
        boolean saysLess = end == LinkEnd.UNREACHABLE && reason != LinkEnd.NO_USABLE_ENDPOINT;
        // A refusal for a realm key has come from the peer itself, so no other address can explain more.
        reason = saysLess || reason.isAboutRealmKey() ? reason : end;
        if (mayBeThePort && target.fromListener()) {
            untried.add(new Target(target.address(), false));
        }
        next();
    }

    @Override
    public void cancel() {
        loop.execute(() -> {
            cancelled = true;
            putBack();
        });
    }

    /**
     * Cancels this dial, and then begins another. A handshake with one of the other dial's targets is awaited, because a second link would
     * replace the first and end its circuits. If that handshake succeeds, the other dial never begins.
     */
    void yieldTo(Collection<String> targets, Runnable begin) {
        cancel();
        loop.execute(() -> {
            successor = Optional.of(new Successor(targets, begin));
            next();
        });
    }

    private boolean isConnectedTo(Collection<String> targets) {
        return Stream.concat(connecting.keySet().stream(), greeting.stream())
                .anyMatch(it -> targets.contains(Endpoints.format(it.address())));
    }
}
