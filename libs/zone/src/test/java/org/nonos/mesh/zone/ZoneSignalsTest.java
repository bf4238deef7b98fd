package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

class ZoneSignalsTest {

    private static final long UNTIL = 29_000_000;
    private static final Label STABLE = new Label("stable");
    private static final ZoneVersion VERSION = new ZoneVersion(1, 7);
    private static final Bytes32 CAPSULE = Hashes.sha256();
    private static final ZoneHead HEAD = TestZone.publish(TestZone.KEY, null, "stable", TestZone.NOW);
    private static final ZoneSignals READER = ZoneSignals.of(TestZone.ADDRESS, HEAD);

    private final Holder moved = received(ZoneSignals.moved(TestZone.KEY, VERSION, UNTIL));
    private final Holder candidate = received(ZoneSignals.candidate(TestZone.KEY, STABLE, CAPSULE, UNTIL));

    private static Holder received(Holder sent) {
        return TestZone.ok(Holder.decode(sent.encode()));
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
        WorkingKey forged = new WorkingKey(new byte[32], TestZone.ADDRESS, HEAD.certificate());

        assertThat(READER.versionIn(ZoneSignals.moved(forged, VERSION, UNTIL))).isEmpty();
        assertThat(READER.candidateIn(ZoneSignals.candidate(forged, STABLE, CAPSULE, UNTIL), STABLE))
                .isEmpty();
    }

    @Test
    void signalsShareNoKeyAndNoId() {
        assertThat(Stream.of(
                                moved,
                                candidate,
                                ZoneSignals.moved(TestZone.KEY, VERSION, UNTIL + 1),
                                ZoneSignals.moved(TestZone.KEY, new ZoneVersion(1, 8), UNTIL))
                        .flatMap(it -> Stream.of(it.holder().key(), it.capsuleId())))
                .doesNotHaveDuplicates()
                .doesNotContain(CAPSULE, READER.workingKey());
    }

    @Test
    void theFormatIsThatOfTheSpecification() {
        assertThat(Hashes.sha256(moved.encode()).hex())
                .isEqualTo("aba0bb87cfdd7421762735a404dabdd196ba45abdad133a5d0806f85f92d9cf0");
    }
}
