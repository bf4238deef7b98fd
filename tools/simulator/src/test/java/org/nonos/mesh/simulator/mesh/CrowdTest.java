package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.ShardLayout;

/** Eight whole nodes fetch from a slow publisher at once. Without a swarm, the publisher would send nine copies. */
@Tag("slow")
class CrowdTest {

    private static final long SEED = Long.getLong("mesh.seed", 1);
    private static final int FETCHERS = 8;
    private static final int BYTES = 8_000_000;
    private static final int UPDATE_BYTES = 2_000_000;
    private static final int INSERTED_BYTES = 100_000;

    private static Crowd.Outcome run(int insertedBytes, double natShare, boolean publisherLeaves, Conduct... liars) {
        CrowdPlan plan = new CrowdPlan(
                1 + FETCHERS + liars.length,
                10,
                100,
                insertedBytes > 0 ? UPDATE_BYTES : BYTES,
                insertedBytes,
                natShare,
                List.of(liars),
                publisherLeaves,
                60,
                SEED);
        Crowd.Outcome outcome = Crowd.run(plan);
        System.out.println(plan + ": the publisher sent " + outcome.publisherCopies() + " copies");
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.successMillis().count()).isEqualTo(FETCHERS);
        return outcome;
    }

    private static Stream<Long> reusedBytes(Crowd.Outcome outcome) {
        return outcome.transfers().values().stream().map(it -> it.progress().reusedBytes());
    }

    @Test
    void thePublisherSendsAtMostTwoCopies() {
        assertThat(run(0, 0, false).publisherCopies()).isBetween(1.0, 2.0);
    }

    @Test
    void fetchersBehindNatServeTooAndOutliveThePublisher() {
        Crowd.Outcome outcome = run(0, 0.5, true);

        long servedBehindNat = outcome.transfers().entrySet().stream()
                .filter(it -> !it.getKey().acceptsLinks())
                .mapToLong(it -> it.getValue().servedBytes())
                .sum();
        assertThat(servedBehindNat).isGreaterThan(BYTES);
        assertThat(outcome.publisherCopies()).isBetween(1.0, 2.0);
        assertThat(outcome.publisherLeft()).isTrue();
    }

    @Test
    void liarsCostThePublisherLessThanServingTheHonestNodesAlone() {
        Crowd.Outcome outcome = run(
                0,
                0,
                false,
                Conduct.TAKING,
                Conduct.GREEDY,
                Conduct.STALLING,
                Conduct.FALSE_BITMAPS,
                Conduct.FALSE_REFERRALS,
                Conduct.FORGED_REFERRALS,
                Conduct.FALSE_SHARDS);

        assertThat(outcome.transfers().values()).anyMatch(it -> it.progress().refusedShards() > 0);
        assertThat(outcome.publisherCopies()).isLessThan(FETCHERS);
    }

    @Test
    void anUpdateCostsTheCrowdOnlyWhatHasChanged() {
        Crowd.Outcome outcome = run(INSERTED_BYTES, 0, false);

        assertThat(reusedBytes(outcome)).allMatch(bytes -> bytes >= UPDATE_BYTES - 3L * ShardLayout.CHUNK_BYTES);
        // Without a swarm, the publisher would send the index and three chunks to each fetcher.
        assertThat(outcome.publisherCopies() * UPDATE_BYTES).isLessThan(FETCHERS * 4.0 * ShardLayout.CHUNK_BYTES);
    }

    @Test
    void aFetchThatBelievesFalseChecksumsStillGetsThePublishedBytes() {
        Crowd.Outcome outcome = run(INSERTED_BYTES, 0, false, Conduct.FALSE_CHECKSUMS, Conduct.FALSE_CHECKSUMS);

        assertThat(reusedBytes(outcome)).anyMatch(bytes -> bytes < ShardLayout.CHUNK_BYTES);
    }
}
