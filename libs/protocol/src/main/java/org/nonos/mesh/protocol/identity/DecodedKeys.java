package org.nonos.mesh.protocol.identity;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the curve points of public keys that were used lately, because one signer's records come in thousands and each decoding
 * takes a square root. A place is taken by whichever key came last. Threads may share one instance.
 */
final class DecodedKeys {

    /** These take 200 kB when full. */
    private static final int PLACES = 1_024;

    private record Entry(byte[] key, Ed25519.PublicPoint point) {}

    private final AtomicReferenceArray<Entry> places = new AtomicReferenceArray<>(PLACES);

    /** Returns null for a key that is not canonical, is not on the curve, or has a small order. */
    Ed25519.@Nullable PublicPoint decode(byte[] key) {
        int place = Math.floorMod(Arrays.hashCode(key), PLACES);
        Entry known = places.get(place);
        if (known != null && Arrays.equals(known.key(), key)) {
            return known.point();
        }
        Ed25519.PublicPoint point = Ed25519.validatePublicKeyPartialExport(key, 0);
        if (point != null) {
            places.set(place, new Entry(key.clone(), point));
        }
        return point;
    }
}
