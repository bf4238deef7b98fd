package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Decoded;

/** One zone, the same in every run. */
final class TestZone {

    static final long NOW = 1_780_000_000_000L;
    static final long DAY = 86_400_000;
    static final Realm REALM = new Realm("test");
    static final HeadSettings TERMS = new HeadSettings(REALM, 7 * DAY, 5, List.of(node(1)));
    static final RootKey ROOT = RootKey.generate(counting(0));
    static final WorkingKey KEY = ROOT.newWorkingKey(1, counting(32));
    static final ZoneAddress ADDRESS = ROOT.address();

    private TestZone() {}

    /** Gives the bytes first, first + 1, and so on, as the vectors of the specification use them. */
    static RandomGenerator counting(int first) {
        return new RandomGenerator() {
            private int next = first;

            @Override
            public long nextLong() {
                throw new UnsupportedOperationException();
            }

            @Override
            public void nextBytes(byte[] bytes) {
                for (int i = 0; i < bytes.length; i++) {
                    bytes[i] = (byte) next++;
                }
            }
        };
    }

    static byte[] noise(int length, long seed) {
        byte[] bytes = new byte[length];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    static NodeId node(int seed) {
        return NodeId.of(noise(32, seed));
    }

    static ZoneContent labels(Map<Label, LabelTarget> labels) {
        return new ZoneContent(Optional.empty(), Optional.empty(), labels);
    }

    static ZoneContent content(String label) {
        return labels(Map.of(new Label(label), new LabelTarget.Node(node(2))));
    }

    static ZoneHead publish(WorkingKey key, ZoneHead latest, String label, long nowMillis) {
        return ok(key.publish(Optional.ofNullable(latest), content(label), TERMS, nowMillis, new Random(nowMillis)));
    }

    static <T> T ok(Decoded<T> decoded) {
        return decoded.asOptional().orElseThrow(() -> new AssertionError(decoded));
    }

    static void assertRefused(Decoded<?> decoded, String code) {
        assertThat(decoded.refusalCode()).as("%s", decoded).isEqualTo(code);
    }

    static void assertRefused(ThrowingCallable action, String code) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        ZoneException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
