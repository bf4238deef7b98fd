package org.nonos.mesh.rollout.signal;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Derives the key, the mask and the filter of the signals of one topic from a secret that their readers share. */
final class SignalTopic {

    private static final long FILTER_VALUES = 65_536;

    private final byte[] secret;
    private final String name;
    private final long untilCycle;

    SignalTopic(byte[] secret, String name, long untilCycle) {
        this.secret = secret;
        this.name = name;
        this.untilCycle = untilCycle;
    }

    /** The factor depends on the message, so two different messages never share a key or a mask. */
    byte[] factor(Bytes32 message) {
        return hash("signal-factor", message).toArray();
    }

    Bytes32 mask(NodeId holder, Bytes32 value) {
        byte[] masked = hash("signal-mask", holder.key()).toArray();
        for (int i = 0; i < masked.length; i++) {
            masked[i] ^= (byte) value.at(i);
        }
        return Bytes32.of(masked);
    }

    /** This field lets a reader discard the records of others with one hash. */
    long sinceCycle(NodeId holder) {
        return untilCycle
                - 1
                - Long.remainderUnsigned(
                        hash("signal-filter", holder.key()).start(), Math.min(FILTER_VALUES, untilCycle));
    }

    private Bytes32 hash(String domain, Bytes32 value) {
        return Hashes.domain(
                domain,
                new ByteWriter()
                        .bytes(secret)
                        .text(name)
                        .u63(untilCycle)
                        .bytes32(value)
                        .toArray());
    }
}
