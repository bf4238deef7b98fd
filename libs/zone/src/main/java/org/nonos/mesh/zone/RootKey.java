package org.nonos.mesh.zone;

import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.Decoded;

/** The key that defines a zone. It only certifies {@link WorkingKey}s, so it can be kept offline. */
public final class RootKey {

    private final byte[] seed;
    private final HybridKey key;

    private RootKey(byte[] seed) {
        this.seed = seed;
        this.key = new HybridKey(seed);
    }

    /** Creates a zone. */
    public static RootKey generate(RandomGenerator random) {
        return new RootKey(ZoneCipher.randomKey(random));
    }

    public static Decoded<RootKey> decode(byte[] stored) {
        return KeyFormat.ROOT.unwrap(stored).then(in -> {
            byte[] seed = in.bytes(ZoneCipher.KEY_BYTES);
            return in.finish(() -> new RootKey(seed));
        });
    }

    public ZoneAddress address() {
        byte[] secret = Arrays.copyOf(ZoneCipher.derive("zone-read-secret", seed), ZoneAddress.SECRET_BYTES);
        return new ZoneAddress(KeyCertificate.zoneOf(key.publicKey()), secret);
    }

    /** @param epoch 1 for a new zone; for a rotation, one more than the highest epoch so far */
    public WorkingKey newWorkingKey(long epoch, RandomGenerator random) {
        if (!ZoneVersion.isValid(epoch, 1)) {
            throw new IllegalArgumentException("an epoch is 1 to " + ZoneVersion.MAX_NUMBER + ", not " + epoch);
        }
        byte[] workingSeed = ZoneCipher.randomKey(random);
        return new WorkingKey(
                workingSeed,
                address(),
                KeyCertificate.issue(key, epoch, new HybridKey(workingSeed).publicKey(), random));
    }

    /** Signs a withdrawal with the highest version of all, so that no backup and no rotation revives the zone. */
    public Decoded<ZoneHead> withdraw(ZoneHead latest, long nowMillis, RandomGenerator random) {
        return newWorkingKey(ZoneVersion.MAX_NUMBER, random)
                .sign(latest.body().withdrawal(ZoneVersion.MAX_NUMBER, nowMillis), random);
    }

    /** The private key, unencrypted. */
    public byte[] encodeSecret() {
        return KeyFormat.ROOT.wrap(seed);
    }

    @Override
    public String toString() {
        return "RootKey[]";
    }
}
