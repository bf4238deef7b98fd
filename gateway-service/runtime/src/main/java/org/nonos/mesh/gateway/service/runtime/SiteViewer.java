package org.nonos.mesh.gateway.service.runtime;

import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.socks.LocalNames;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.netty.DisposableServer;

/** Shows site capsules to this machine's browsers, as {@code http://ID.capsule.mesh/}. It listens from its first use on. */
public final class SiteViewer implements LocalNames, AutoCloseable {
    private static final String SUFFIX = ".capsule.mesh";

    private final CapsuleServer server;
    private @Nullable DisposableServer listener;

    SiteViewer(CapsuleServer server) {
        this.server = server;
    }

    /** Dots within the id do not count: some programs refuse a label of 64 characters. */
    static Optional<Bytes32> capsuleOf(String host) {
        return Bytes32.parseHex(
                        host.replace(SUFFIX, "").replaceFirst("^www\\.", "").replace(".", ""))
                .asOptional();
    }

    /** The port of 127.0.0.1 that serves this host; empty for other names. May block. */
    @Override
    public synchronized OptionalInt portOf(String host) {
        if (!host.endsWith(SUFFIX)) {
            return OptionalInt.empty();
        }
        if (listener == null) {
            listener = server.view();
        }
        return OptionalInt.of(listener.port());
    }

    @Override
    public synchronized void close() {
        if (listener != null) {
            listener.dispose();
        }
    }
}
