package org.nonos.mesh.tests.stores;

import java.util.Random;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Has the clocks of one machine, and the randomness of one seed. Peers agree with its clock exactly while that clock is right. */
final class Device {
    static final long START_MILLIS = 1_800_000_000_000L;
    static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);
    static final Realm REALM = new Realm("test");

    final Random random;
    long aheadMillis;
    private long elapsedMillis;
    private ClockCheck check = newCheck();

    Device(int seed) {
        random = new Random(new Random(seed).nextLong());
    }

    static IdentityKey key(int number) {
        return new IdentityKey(
                Hashes.sha256(new ByteWriter().i64(number).toArray()).toArray());
    }

    private ClockCheck newCheck() {
        return new ClockCheck(() -> trueMillis() + aheadMillis, () -> elapsedMillis, this::isOnTime);
    }

    /** A new process knows nothing of earlier jumps. */
    void startProcess() {
        check = newCheck();
    }

    ClockCheck check() {
        return check;
    }

    /** Reads the clocks as a layer's loop does. */
    Clocks clocks() {
        return new Clocks(trueMillis() + aheadMillis, 1_000 * elapsedMillis);
    }

    long trueMillis() {
        return START_MILLIS + elapsedMillis;
    }

    boolean isOnTime() {
        return aheadMillis == 0;
    }

    void pass(long millis) {
        elapsedMillis += millis;
    }

    Bytes32 randomId() {
        byte[] id = new byte[Bytes32.LENGTH];
        random.nextBytes(id);
        return Bytes32.of(id);
    }
}
