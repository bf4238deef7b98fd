package org.nonos.mesh.proof.bn254;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads and writes the coordinates of points as big-endian numbers of 32 bytes. */
final class Coordinates {

    private Coordinates() {}

    static Decoded<List<Fp>> decode(byte[] bytes, int count) {
        if (bytes.length != count * Bn254.NUMBER_BYTES) {
            return Decoded.refused("bad-point", "a point has the wrong number of bytes");
        }
        List<Fp> coordinates = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += Bn254.NUMBER_BYTES) {
            BigInteger number = new BigInteger(1, bytes, at, Bn254.NUMBER_BYTES);
            if (number.compareTo(Bn254.MODULUS) >= 0) {
                return Decoded.refused("bad-point", "a coordinate is too large for the curve BN254");
            }
            coordinates.add(Fp.of(number));
        }
        return Decoded.ok(coordinates);
    }

    static byte[] encode(Fp... coordinates) {
        ByteWriter out = new ByteWriter();
        for (Fp coordinate : coordinates) {
            out.bytes(Bn254.bytes(coordinate.value()));
        }
        return out.toArray();
    }

    static <T> Decoded<T> offCurve() {
        return Decoded.refused("bad-point", "a point is not on the curve BN254");
    }
}
