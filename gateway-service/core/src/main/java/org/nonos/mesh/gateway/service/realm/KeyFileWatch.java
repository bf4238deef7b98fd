package org.nonos.mesh.gateway.service.realm;

import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.wire.Decoded;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies changes of the key file to the running node. It has a thread of its own, so that no peer can delay its own removal. */
final class KeyFileWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KeyFileWatch.class);
    private static final long POLL_SECONDS = 3;

    private final RealmKeyFile file;
    private final Consumer<RealmKeys> changed;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("mesh-gateway-keys").daemon(true).factory());
    private RealmKeys keys;
    private volatile Optional<String> problem = Optional.empty();

    KeyFileWatch(RealmKeyFile file, RealmKeys keys, Consumer<RealmKeys> changed) {
        this.file = file;
        this.keys = keys;
        this.changed = changed;
        file.remember(keys);
    }

    void start() {
        LOG.info("the mesh is closed; the fingerprints of this node's realm keys are {}", keys);
        timer.scheduleWithFixedDelay(new PeriodicTask(this::poll), POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    }

    void poll() {
        file.poll().ifPresent(reading -> {
            switch (reading) {
                case Decoded.Ok<RealmKeys>(RealmKeys read) -> use(read);
                case Decoded.Refused<RealmKeys>(String _, String detail) ->
                    complain("The realm key file " + file.path() + " " + detail
                            + ". The node keeps the keys that it read before, but could not start again.");
            }
        });
    }

    private void use(RealmKeys read) {
        problem = Optional.empty();
        if (!read.equals(keys)) {
            changed.accept(read);
            keys = read;
            file.remember(read);
            LOG.info("the realm keys have changed; their fingerprints are now {}", read);
        }
    }

    private void complain(String sentence) {
        if (!problem.equals(Optional.of(sentence))) {
            LOG.warn("{}", sentence);
            problem = Optional.of(sentence);
        }
    }

    Optional<String> problem() {
        return problem;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
