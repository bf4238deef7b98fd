package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.apps.releases.follow.FollowSyntax;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.WriterCodec;
import org.nonos.mesh.rollout.writer.WriterRequest;

/** The node and the folder's writer are separate processes, and either can end or overtake the other. */
class FolderSessionsTest extends WithFakeReleases {
    private static final List<String> NONE = List.of();

    @Test
    void aReleaseThatTakesTheNodeDownIsRolledBackAndStaysOut() throws Exception {
        atomic = true;
        release("main=1");
        succeeds(KEY);
        afterHook = _ -> {
            if (content().contains("bad")) {
                node = newNode();
                throw new HookFailure("ended with status 3");
            }
        };
        release("main=bad");
        follow(KEY, false);
        assertThat(content()).isEqualTo("main=1");
        assertThat(fails(KEY)).contains("put back");
        assertThat(hooked).containsExactly("main=1", "main=bad", "main=1");
    }

    @Test
    void aLookupDuringTheSwitchTakesEffectAfterIt() throws Exception {
        release("main=1");
        beforeStep = () -> {
            if (host.published.size() == 1) {
                release("main=2");
                send(new WriterRequest.LookUp(false));
            }
        };
        assertThat(follow(NONE, false).switches()).isEqualTo(2);
        assertThat(content()).isEqualTo("main=2");
    }

    @Test
    void theListAndThePublisherSeeTheFailureOfAHook() throws Exception {
        release("main=1");
        afterHook = _ -> {
            throw new HookFailure("ended with status 3");
        };
        fails(NONE);
        String problem = fails(NONE);
        node.tick();
        assertThat(node.statuses())
                .map(it -> it.rollout().problem().orElseThrow().sentence())
                .containsExactly(problem);
        assertThat(reports)
                .singleElement()
                .matches(it ->
                        it.state() == FollowerReport.State.FAILED && it.reason().contains("status 3"));
    }

    @Test
    void aKilledWriterStaysListedAndThePublisherIsToldOnce() throws Exception {
        release("main=1");
        succeeds(NONE);
        nowMillis += 2 * MINUTE;
        node.tick();
        node.tick();
        assertThat(node.statuses())
                .singleElement()
                .matches(it -> it.folder().orElseThrow().silent());
        assertThat(reports).singleElement().matches(it -> it.reason().contains("no longer runs"));
        node.unlist("0000f01d");
        assertThat(node.statuses()).isEmpty();
    }

    @Test
    void aSingleRoundReportsButLeavesNothingOnTheNode() throws Exception {
        lasting = false;
        release("main=1");
        succeeds(NONE);
        send(new WriterRequest.Detach(MINUTE, Optional.empty())).orThrow();
        node.tick();
        assertThat(reports).map(FollowerReport::state).containsExactly(FollowerReport.State.CURRENT);
        assertThat(node.statuses()).isEmpty();
        assertThat(host.owners()).isEmpty();
    }

    @Test
    void aWriterCannotGiveItsFollowAPortOrAFolderOnTheNode() {
        FollowSpec site = FollowSyntax.list(List.of("start stable.app public listen=8080 folder=/srv/app"), it -> it)
                .getFirst();
        WriterRequest.Subject subject = new WriterRequest.Subject(
                "0000f01d", "stable.app", Optional.empty(), Optional.empty(), true, false, false);

        send(new WriterRequest.Attach(subject, site, 0, RolloutState.EMPTY, ApprovalLedger.EMPTY.encode()));

        FollowSpec taken = node.statuses().getFirst().spec();
        assertThat(taken.listen()).isEmpty();
        assertThat(taken.folder()).isEmpty();
        assertThat(taken.terms().serves()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "{}",
                "{\"@type\":\"java.lang.ProcessBuilder\"}",
                "{\"@type\":\"Fetch\"}",
                "{\"@type\":\"Fetch\",\"capsule\":\"AA==\"}"
            })
    void aMalformedRequestIsRefused(String text) {
        assertThat(WriterCodec.read(text, WriterRequest.class)).isEmpty();
    }
}
