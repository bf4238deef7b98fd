package org.nonos.mesh.apps.releases.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.releases.signal.CandidateService;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutStatus;

@Tag("slow")
class CandidatesTest extends WithSignals {

    private static final String KEY = "groth16:" + "a".repeat(64) + "@1,2";

    private CandidateService service;

    @BeforeEach
    void openTheService() {
        service = new CandidateService(owner.roles.owned(), sender);
    }

    private CandidateService.Progress propose(int number) {
        CandidateService.Progress progress = service.propose(NAME, capsule(number), false, _ -> true);
        run(2);
        return progress;
    }

    private void lookUpAfterMinutes(int minutes) {
        mesh.advance(minutes * Intervals.MINUTE);
        table.check(NAME);
        run(1);
    }

    @Test
    void aListedSiteOffersACandidateAndRunsItOnlyAfterTheMove() {
        follow("start stable.shop listed");
        List<String> steps = new ArrayList<>();
        host.beforeStep = steps::add;

        propose(2);
        assertThat(host.offered).contains(capsule(2));
        assertThat(steps)
                .filteredOn(it -> it.endsWith(capsule(2).hex()))
                .containsExactly("fetch " + capsule(2).hex());

        point(2);
        run(1);
        assertThat(host.served).containsEntry(NAME, capsule(2));
        assertThat(host.fetched).containsExactly(capsule(1), capsule(2));
    }

    @Test
    void aNewFollowSkipsTheCandidatesOfEarlierReleases() {
        follow("start stable.shop");
        propose(2);
        point(2);
        point(3);
        run(1);

        follow("seed stable.shop");
        gossiped.forEach(this::deliver);
        run(5);

        assertThat(running()).isEqualTo(capsule(3));
        assertThat(host.fetched).doesNotContain(capsule(2));
    }

    @Test
    void aHiddenSiteDoesNothing() {
        follow("start stable.shop");
        int before = requests();

        assertThat(propose(2).announced()).isTrue();
        run(10);

        assertThat(host.fetched).containsExactly(capsule(1));
        assertThat(requests()).isEqualTo(before);
    }

    @Test
    void aCandidateWithoutTheRequiredProofIsRefusedOnce() {
        host.proofs.put(capsule(1), KEY);
        follow("seed stable.shop require=" + KEY);

        propose(2);
        run(5);

        assertThat(host.fetched).containsExactly(capsule(1));
        assertThat(host.log)
                .filteredOn(it -> it.contains("The proof is missing"))
                .hasSize(1);
    }

    @Test
    void aSeedThatRequiresApprovalsFetchesNoCandidateWithoutThem() {
        follow("seed stable.shop require=approved:" + "a".repeat(64));
        propose(2);

        assertThat(host.fetched).isEmpty();
        assertThat(host.log).anyMatch(it -> it.contains("no approvals were announced"));
    }

    @Test
    void aFetchThatFailsIsRepeated() {
        follow("seed stable.shop");
        host.failAt("fetch", capsule(2), RolloutFailure.Kind.BLOCKED);
        propose(2);
        assertThat(table.status(NAME).rollout().phase()).isEqualTo(RolloutStatus.Phase.CURRENT);

        host.beforeStep = _ -> {};
        run(1);
        assertThat(host.offered).contains(capsule(2));
    }

    @Test
    void aCandidateStaysWhileThePublisherWaitsAndGoesOnceALookupShowsNoMove() {
        follow("seed stable.shop");
        for (int i = 0; i < 4; i++) {
            propose(2);
            lookUpAfterMinutes(10);
        }
        mesh.advance(Intervals.HOUR);
        run(1);
        assertThat(host.offered).contains(capsule(2));
        assertThat(host.fetched).containsOnlyOnce(capsule(2));

        lookUpAfterMinutes(0);
        assertThat(host.copies).containsExactly(capsule(1));
    }

    @Test
    void theOnlyCopyOutlastsARestartAndADelay() {
        follow("seed stable.shop delay=2h");
        propose(2);
        follow("seed stable.shop delay=2h");
        point(2);
        run(1);
        lookUpAfterMinutes(60);
        assertThat(running()).isEqualTo(capsule(1));
        assertThat(host.offered).contains(capsule(2));

        lookUpAfterMinutes(61);
        assertThat(running()).isEqualTo(capsule(2));
        assertThat(host.fetched).containsOnlyOnce(capsule(2));
    }

    @Test
    void abandonedCandidatesAreLimitedAndYieldTheirRoom() {
        follow("seed stable.shop");
        IntStream.rangeClosed(2, 9).forEach(this::propose);
        FollowCopies copies = table.require(NAME).follow().copies();
        assertThat(host.copies).hasSize(1 + FollowCopies.MAX_UNNAMED);
        assertThat(copies.needed()).containsExactly(capsule(9));

        host.beforeStep = step -> {
            if (step.startsWith("fetch")) {
                throw new RolloutFailure(
                        RolloutFailure.Kind.BLOCKED, ErrorCodes.RESOURCE_EXHAUSTED, "There is no room.");
            }
        };
        point(10);
        run(1);
        assertThat(copies.needed()).isEmpty();
    }

    @Test
    void releasesThatHaveRunAreNotKeptAsCandidates() {
        follow("seed stable.shop");
        for (int number = 2; number <= 5; number++) {
            propose(number);
            point(number);
            run(1);
        }

        assertThat(host.copies).containsExactlyInAnyOrder(capsule(4), capsule(5));
    }

    @Test
    void onlyAnotherNodeThatServesNowCountsAsACopy() {
        follow("start stable.shop");
        holders.add(sender.context().self());
        IntStream.range(0, 9).forEach(i -> holders.add(new NodeId(capsule(i))));
        serving.addAll(List.of(holders.getFirst(), holders.getLast()));

        assertThat(propose(2).copies()).isEmpty();
        assertThat(propose(2).offers()).isEqualTo(9);
        assertThat(propose(2).copies()).containsExactly(holders.getLast());

        serving.clear();
        run(5);
        assertThat(propose(2).copies()).isEmpty();
        assertThat(gossiped).hasSize(1);
    }
}
