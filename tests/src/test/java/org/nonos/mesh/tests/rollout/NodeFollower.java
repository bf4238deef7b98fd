package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.follow.FollowTableAccess;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.writer.FollowSpec;

/** A site or a seed in the node's real {@link FollowTable}. */
final class NodeFollower extends Follower {
    private List<FollowSpec> declared = List.of();

    NodeFollower(Role role, Machine machine, Publisher publisher, Tally tally, RandomGenerator random) {
        super(role, machine, publisher, tally, random);
        open();
    }

    @Override
    void command(Options options) {
        oracle.asked(options);
        if (role == Role.DECLARED_SITE) {
            declared = List.of(spec(options));
            restart();
        } else {
            table.put(spec(options), options.dropRequirement());
            checkServed();
        }
    }

    @Override
    void open() {
        openTable(new FollowTable.Settings(declared, false, false));
        FollowTableAccess.sweep(table);
    }

    /** Puts the follow back to a backup from before its requirement. The operator knows only her latest options. */
    void restore() {
        table.put(spec(Options.DEFAULT), true);
        machine.restart();
        machine.network.settle();
        openTable(new FollowTable.Settings(declared, false, false, true, false));
    }

    /** Stops the node, lets a command start one without the usual settings, and starts the node again. */
    void lendToOneCommand() {
        machine.restart();
        openTable(new FollowTable.Settings(List.of(), false, true));
        table.start();
        table.stop();
        assertThat(host.served()).as("what a command's own node serves").isEmpty();
        restart();
    }

    @Override
    void lookUp(boolean recheck) {
        try {
            FollowTableAccess.lookUp(table, Publisher.NAME, recheck);
        } catch (ZoneFailure _) {
            // The follow's status has the failure.
        }
    }

    @Override
    long advance() {
        long idleMillis = FollowTableAccess.advance(table, Publisher.NAME);
        FollowTableAccess.carryApprovals(table, Publisher.NAME);
        if (role == Role.SEED) {
            status().accepted().map(it -> publisher.release(it.capsule())).ifPresent(this::runs);
        }
        checkServed();
        return idleMillis;
    }

    @Override
    RolloutStatus status() {
        return table.status(Publisher.NAME).rollout();
    }

    private void checkServed() {
        host.served().ifPresent(release -> {
            assertThat(oracle.meets(release))
                    .as("the served %s meets the requirement", release)
                    .isTrue();
            assertThat(machine.hasWhole(release))
                    .as("the served %s is whole", release)
                    .isTrue();
        });
    }

    /** A release that has run is in use whenever it meets the requirement, whatever has happened since. */
    @Override
    void checkUse(List<String> findings) {
        checkBrowser();
        if (role != Role.SEED) {
            assertThat(host.served()).as("the served release").isEqualTo(oracle.acceptable());
            return;
        }
        oracle.running().ifPresent(release -> {
            assertThat(machine.hasWhole(release))
                    .as("the seeded %s is whole", release)
                    .isTrue();
            assertThat(machine.state.known(release.id()).offered() || machine.kept.contains(release))
                    .as("whether the seed offers %s", release)
                    .isEqualTo(oracle.meets(release) || machine.kept.contains(release));
        });
    }

    @Override
    boolean rejects(Published release) {
        return false;
    }
}
