package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.springframework.util.FileSystemUtils;

/** Starts a hidden site with the default options on a node that has an empty disk, and checks that any failure was announced. */
record Newcomers(
        Machine machine,
        Publisher publisher,
        Follower seed,
        List<Follower> followers,
        Tally tally,
        RandomGenerator random) {
    private static final long MIN_WARNING_MILLIS = 14 * Intervals.DAY;

    void tryOne() {
        wipe();
        NodeFollower newcomer = new NodeFollower(Role.NEWCOMER, machine, publisher, tally, random);
        try {
            newcomer.command(Options.DEFAULT);
            newcomer.round(false);
            checkStarted(newcomer);
        } catch (ZoneFailure e) {
            checkWarned(e);
        }
        machine.stop();
    }

    private void wipe() {
        FileSystemUtils.deleteRecursively(machine.zone.folder().toFile());
        machine.state.store.restore(List.of());
        machine.state.disk.clear();
        machine.state.beside.clear();
        machine.restart();
        machine.network.settle();
    }

    private void checkStarted(NodeFollower newcomer) {
        if (newcomer.host.served().isPresent()) {
            assertThat(newcomer.host.served()).as("the new follower's release").isEqualTo(publisher.label());
            tally.count(
                    publisher.isPresent()
                            ? Tally.Outcome.NEWCOMER_STARTED
                            : Tally.Outcome.NEWCOMER_STARTED_WITHOUT_PUBLISHER);
            return;
        }
        String failure = "a new follower fails with " + newcomer.status().lastFailure();
        assertThat(publisher.isPresent())
                .as("the publisher is present, and %s", failure)
                .isFalse();
        assertThat(seed.view.findings())
                .as("the seed's findings while %s", failure)
                .containsAnyOf(Follower.FAILED, Follower.BEHIND, Follower.STALE);
    }

    private void checkWarned(ZoneFailure failure) {
        if (publisher.label().isEmpty()) {
            return;
        }
        assertThat(publisher.absentMillis())
                .as("the publisher's absence when a new follower is told: %s", failure.sentence())
                .isGreaterThan(Follower.MIN_LABEL_LIFE_MILLIS);
        followers.forEach(it -> assertThat(it.warnedMillis())
                .as("the time for which %s has warned of the label's expiry", it.role)
                .isGreaterThan(MIN_WARNING_MILLIS));
        tally.count(Tally.Outcome.NEWCOMER_FOUND_LABEL_EXPIRED);
    }
}
