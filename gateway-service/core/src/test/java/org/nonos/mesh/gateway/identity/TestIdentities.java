package org.nonos.mesh.gateway.identity;

import java.util.List;
import java.util.Random;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Identities by number, with no pins yet. */
public final class TestIdentities {
    private TestIdentities() {}

    public static IdentityKey key(int number) {
        byte[] seed = new byte[32];
        seed[0] = (byte) number;
        return new IdentityKey(seed);
    }

    public static HybridIdentity of(int number) {
        return of(number, number, true);
    }

    /** With different numbers: somebody who has broken the first one's Ed25519 key. */
    public static HybridIdentity of(int classical, int postQuantum, boolean pinnable) {
        return new HybridIdentity(
                key(classical),
                new PostQuantumSigner(key(postQuantum), new Random(1)),
                new PinTable(List.of(), () -> {}),
                pinnable);
    }

    public static Bytes32 keyHash(int number) {
        return of(number).postQuantum().publicKey().hash();
    }
}
