package org.nonos.mesh.rollout.signal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneVersion;

class ZoneSignalsTest {

    private static final long UNTIL = 29_000_000;
    private static final Label STABLE = new Label("stable");
    private static final ZoneVersion VERSION = new ZoneVersion(1, 7);
    private static final Bytes32 CAPSULE = Hashes.sha256();
    private static final Random RANDOM = new Random(1);
    private static final RootKey ROOT = RootKey.generate(counting(0));
    private static final WorkingKey KEY = ROOT.newWorkingKey(1, counting(32));
    private static final ZoneHead HEAD = KEY.publish(
                    Optional.empty(),
                    new ZoneContent(Optional.empty(), Optional.empty(), Map.of()),
                    new HeadSettings(new Realm("test"), 86_400_000, 5, List.of()),
                    1_780_000_000_000L,
                    RANDOM)
            .asOptional()
            .orElseThrow();
    private static final ZoneSignals READER = ZoneSignals.of(ROOT.address(), HEAD);

    private final Holder moved = received(ZoneSignals.moved(KEY, VERSION, UNTIL));
    private final Holder candidate = received(ZoneSignals.candidate(KEY, STABLE, CAPSULE, UNTIL));

    private static Holder received(Holder sent) {
        return Holder.decode(sent.encode()).asOptional().orElseThrow();
    }

    @Test
    void aSignalIsAValidHolderRecordThatOpensOnlyForItsTopic() {
        assertThat(READER.versionIn(moved)).contains(VERSION);
        assertThat(READER.candidateIn(candidate, STABLE)).contains(CAPSULE);
        assertThat(READER.candidateIn(candidate, new Label("canary"))).isEmpty();
        assertThat(READER.candidateIn(moved, STABLE)).isEmpty();
        assertThat(READER.versionIn(candidate)).isEmpty();
    }

    @Test
    void aMirrorThatHasTheHeadCannotReadASignal() {
        ZoneSignals mirror = ZoneSignals.of(new ZoneAddress(HEAD.zone(), new byte[ZoneAddress.SECRET_BYTES]), HEAD);

        assertThat(mirror.versionIn(moved)).isEmpty();
        assertThat(mirror.candidateIn(candidate, STABLE)).isEmpty();
    }

    @Test
    void theLinkIsNotEnoughToMakeASignal() {
        WorkingKey forged = ROOT.newWorkingKey(1, RANDOM);

        assertThat(READER.versionIn(ZoneSignals.moved(forged, VERSION, UNTIL))).isEmpty();
        assertThat(READER.candidateIn(ZoneSignals.candidate(forged, STABLE, CAPSULE, UNTIL), STABLE))
                .isEmpty();
    }

    @Test
    void signalsShareNoKeyAndNoId() {
        assertThat(Stream.of(
                                moved,
                                candidate,
                                ZoneSignals.moved(KEY, VERSION, UNTIL + 1),
                                ZoneSignals.moved(KEY, new ZoneVersion(1, 8), UNTIL))
                        .flatMap(it -> Stream.of(it.holder().key(), it.capsuleId())))
                .doesNotHaveDuplicates()
                .doesNotContain(CAPSULE, READER.workingKey());
    }

    /** The keys of the specification's examples are made from bytes that count upwards. */
    private static Random counting(int first) {
        return new Random() {
            private int next = first;

            @Override
            public void nextBytes(byte[] bytes) {
                for (int i = 0; i < bytes.length; i++) {
                    bytes[i] = (byte) next++;
                }
            }
        };
    }

    @Test
    void theFormatIsThatOfTheSpecification() {
        assertThat(Hashes.sha256(moved.encode()).hex())
                .isEqualTo("aba0bb87cfdd7421762735a404dabdd196ba45abdad133a5d0806f85f92d9cf0");
    }
}
