package org.nonos.mesh.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.zone.ZoneVersion;

class ReportComposerTest {
    private final ReportComposer composer = new ReportComposer();
    private final RolloutCore core = new RolloutCore(
            RolloutState.EMPTY,
            new RolloutPolicy(new FollowDelay(10_000, 10_000), true, 1_000_000, 1_000_000),
            new Random(1),
            Clocks.at(1));
    private long nowMillis = 1;

    private FollowerReport step(RolloutInput input) {
        core.step(input, Clocks.at(nowMillis), _ -> {});
        return composer.compose("web", "seed", core.status(Clocks.at(nowMillis)));
    }

    private FollowerReport see(int revision, String capsule) {
        return step(new RolloutInput.Sighted(new Sighting(
                Hashes.sha256(),
                new ZoneVersion(1, revision),
                0,
                Long.MAX_VALUE,
                Optional.of(Hashes.domain(capsule)),
                true,
                Optional.empty())));
    }

    private FollowerReport work(RolloutInput.Result result) {
        step(new RolloutInput.Tick());
        return step(result);
    }

    private FollowerReport fail(RolloutFailure.Kind kind) {
        return work(new RolloutInput.Failed(new RolloutFailure(kind, "code", "It broke.")));
    }

    @Test
    void aRefusalBelongsToTheVersionUnderWhichItHappened() {
        see(2, "bad");
        assertThat(fail(RolloutFailure.Kind.BLOCKED).state()).isEqualTo(FollowerReport.State.FAILED);
        assertThat(see(4, "bad").attempt().revision()).isLessThan(4);
        assertThat(fail(RolloutFailure.Kind.BLOCKED).attempt().revision()).isEqualTo(4);
        assertThat(see(5, "good").state()).isEqualTo(FollowerReport.State.UPDATING);
    }

    @Test
    void aLastingFaultOfTheNetworkIsShownButIsNoRefusal() {
        FollowerReport report = see(1, "good");
        for (int attempt = 0; attempt < 4; attempt++) {
            nowMillis += 60_000;
            report = fail(RolloutFailure.Kind.TRANSIENT);
        }

        assertThat(report.reason()).isEqualTo("It broke.");
        assertThat(report.state()).isEqualTo(FollowerReport.State.UPDATING);
    }

    @Test
    void anOlderReleasesFailureIsNoRefusalOfOneThatAwaitsItsDelay() {
        see(1, "first");
        work(new RolloutInput.Approved(Release.Details.UNKNOWN));
        work(new RolloutInput.Done());
        assertThat(work(new RolloutInput.Done()).state()).isEqualTo(FollowerReport.State.CURRENT);
        assertThat(see(2, "bad").state()).isEqualTo(FollowerReport.State.WAITING);
        nowMillis += 10_000;
        assertThat(fail(RolloutFailure.Kind.BLOCKED).state()).isEqualTo(FollowerReport.State.FAILED);

        assertThat(see(3, "repair").state()).isNotEqualTo(FollowerReport.State.FAILED);
    }
}
