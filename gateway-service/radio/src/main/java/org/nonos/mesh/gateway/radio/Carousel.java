package org.nonos.mesh.gateway.radio;

import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.Fountain;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.Realm;

/** The symbols of one object without end: the source symbols, then sums from a number of its own, so that two stations add up. */
public final class Carousel {

    private final Fountain fountain;
    private final int firstSum;
    private long sent;

    /** @throws IllegalArgumentException with a sentence for the operator, when the object is too long for such frames */
    public Carousel(Realm realm, Cargo cargo, int frameBytes, RandomGenerator random) {
        byte[] object = cargo.encode();
        int symbolBytes = frameBytes - AirSymbol.OVERHEAD_BYTES;
        if (object.length > ObjectHead.mostBytes(symbolBytes)) {
            throw new IllegalArgumentException("The data and its records have " + object.length
                    + " bytes, but frames of " + frameBytes + " bytes can carry at most "
                    + ObjectHead.mostBytes(symbolBytes) + " bytes in total. Use larger frames, or send less.");
        }
        this.fountain = new Fountain(ObjectHead.of(realm, cargo.kind(), object, symbolBytes), object);
        this.firstSum = random.nextInt(AirSymbol.NUMBERS);
    }

    public ObjectHead head() {
        return fountain.head();
    }

    public long sent() {
        return sent;
    }

    public AirSymbol next(Signer signer) {
        int pieces = head().symbols();
        long number = sent < pieces ? sent : pieces + (firstSum + sent) % (AirSymbol.NUMBERS - pieces);
        sent++;
        return AirSymbol.sign(fountain, (int) number, signer);
    }
}
