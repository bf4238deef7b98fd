package org.nonos.mesh.tests.architecture.service;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.kit.trace.TraceContext;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.Introduction;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.state.ceremony.AcceptedKey;
import org.nonos.mesh.state.ceremony.CeremonyTally;
import org.nonos.mesh.state.ceremony.KeyAcceptance;
import org.nonos.mesh.state.ceremony.Plan;

/** What the architecture's rules must find, in a package that is named like a shell. Never run. */
public final class Planted {

    private Planted() {}

    interface IsACore extends LayerCore<String, String> {}

    record SendsARequest(NodeId key) {
        byte[] frame() {
            return new ServiceRequest.Fetch(key).encode();
        }
    }

    record ReadsByReference(List<byte[]> frames) {
        List<Decoded<Introduction>> read() {
            return frames.stream().map(Introduction::decode).toList();
        }
    }

    record FinishesAHandshake(CircuitHandshake.Pending pending) {
        boolean isTheService(byte[] reply) {
            return pending.finish(reply, 64).isOk();
        }
    }

    record PicksANode(SecureRandom random) {
        NodeId from(List<NodeId> nodes) {
            return nodes.get(random.nextInt(nodes.size()));
        }
    }

    record ShufflesNodes(SecureRandom random) {
        void order(List<NodeId> nodes) {
            Collections.shuffle(nodes, random);
        }
    }

    record AcceptsAKey(Set<NodeId> trusted) {
        boolean counts(CeremonyTally tally, Plan plan) {
            return tally.contributedToBothPhases(trusted, plan);
        }
    }

    record PrefersTheNewestKey(List<AcceptedKey> keys) {
        Optional<AcceptedKey> newest() {
            return keys.stream().max(Comparator.comparingLong(AcceptedKey::acceptedAtNanos));
        }
    }

    record ReadsATrace(TraceContext trace) {
        String header() {
            return trace.traceId();
        }
    }

    record FrontDesk() {}

    record PeerBook() {}

    record KeyShelf() {}

    record RelayDuty() {}

    record TrustLine() {}

    record MeetingPoint() {}

    record DescriptorKeeper() {}

    // What follows is allowed.

    record WiresAndAsks(SecureRandom random) {
        CircuitHandshake forTheCore() {
            return new CircuitHandshake(random::nextBytes);
        }

        boolean counts(CeremonyTally tally, Plan plan, byte[] self) {
            return KeyAcceptance.accepts(
                    tally, plan, NodeId.decode(self).asOptional().orElseThrow(), Set::of);
        }
    }

    record StoredRollLine() {}

    @Deprecated
    record ReleasedBook() {}

    static final class StartsAThread {
        void run(Runnable leg) {
            Thread.ofVirtual().start(leg);
        }
    }

    static final class StartsByReference {
        Executor executor() {
            return Thread::startVirtualThread;
        }
    }

    static final class MakesAPool {
        Executor executor() {
            return Executors.newCachedThreadPool();
        }
    }

    static final class UsesTheCommonPool {
        void run(Runnable work) {
            CompletableFuture.runAsync(work);
        }
    }

    static final class UsesWhatItIsGiven {
        void run(Runnable work, Executor given, Semaphore budget) {
            if (budget.tryAcquire()) {
                CompletableFuture.runAsync(work, given);
            }
        }
    }

    static final class PollsAMonitor {
        synchronized void until(BooleanSupplier done) throws InterruptedException {
            while (!done.getAsBoolean()) {
                wait(200);
            }
        }
    }

    static final class PollsAQueue {
        Object next(BlockingQueue<?> queue) throws InterruptedException {
            return queue.poll(1, TimeUnit.SECONDS);
        }
    }

    static final class Sleeps {
        void pause() throws InterruptedException {
            Thread.sleep(Duration.ofSeconds(1));
        }
    }

    static final class JoinsAFuture {
        Object result(CompletableFuture<?> future) {
            return future.join();
        }
    }

    static final class WaitsForAPermit {
        void enter(Semaphore permits) {
            permits.acquireUninterruptibly();
        }
    }
}
