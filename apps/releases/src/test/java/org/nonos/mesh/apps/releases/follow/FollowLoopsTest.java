package org.nonos.mesh.apps.releases.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.sharing.service.zone.disk.FileTables;
import org.nonos.mesh.apps.sharing.zone.InlineExecutor;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.zone.ZoneVersion;

/** Runs the loop that watches a label in virtual time, and counts what it asks of the network. */
class FollowLoopsTest {

    private static final long MIRROR_WAIT_MILLIS = 25 * Intervals.SECOND;

    private final VirtualTime time = new VirtualTime();
    private final List<Long> lookups = new ArrayList<>();
    private boolean offline;
    private int fullLookups;
    private int waits;
    private FollowLoops<NodeFollow> loops;

    @TempDir
    Path folder;

    private void follow(String action) {
        ZoneContext context = new ZoneContext(
                new IdentityKey(new byte[IdentityKey.SEED_BYTES]),
                new Realm("loops"),
                time::nowMillis,
                time::nowMillis,
                new Random(1),
                new InlineExecutor(time),
                _ -> {});
        FollowSpec spec = FollowSyntax.entry(List.of(action, "stable.shop"));
        loops = new FollowTable(
                        context,
                        (_, recheck) -> lookUp(recheck),
                        new FakeHost(),
                        new FileTables(folder, new byte[32], new SecureRandom()),
                        new FollowTable.Settings(List.of(spec), false, false))
                .require(spec.name());
    }

    private void followUntilQuiet(String action) {
        follow(action);
        loops.watch();
        while (loops.follow().driver().advance() == 0) {
            time.passMillis(1);
        }
        time.passMillis(Intervals.DAY);
        lookups.clear();
        fullLookups = 0;
        waits = 0;
    }

    private LabelSource.Lookup lookUp(boolean recheck) {
        lookups.add(time.nowMillis());
        if (offline) {
            throw new ZoneFailure(ZoneFailure.Reason.NOT_FOUND, "The node has no link.");
        }
        fullLookups += recheck ? 0 : 1;
        return new LabelSource.Lookup(
                new Sighting(
                        Hashes.sha256(),
                        new ZoneVersion(1, 1),
                        0,
                        Long.MAX_VALUE,
                        Optional.of(Hashes.sha256(new byte[1])),
                        true,
                        Optional.empty()),
                () -> {
                    waits++;
                    time.passMillis(MIRROR_WAIT_MILLIS);
                    return Optional.of(false);
                });
    }

    private void watchFor(long millis) {
        long endMillis = time.nowMillis() + millis;
        while (time.nowMillis() < endMillis) {
            loops.watch();
        }
    }

    @Test
    void aQuietFollowOnlyRechecks() {
        followUntilQuiet("seed");
        watchFor(4 * Intervals.HOUR);

        assertThat(lookups).hasSizeBetween(4, 8);
        assertThat(fullLookups + waits).isZero();
    }

    @Test
    void aRepairEndsAPauseThatHasGrownDuringAnOutage() {
        followUntilQuiet("seed");
        offline = true;
        watchFor(2 * Intervals.DAY);
        assertThat(loops.follow().driver().status().lookupProblem()).isPresent();

        offline = false;
        lookups.clear();
        long repairedAtMillis = time.nowMillis();
        loops.follow().parts.context().repairs().announce();
        for (long idleMillis = 0;
                idleMillis < Intervals.DAY;
                idleMillis = loops.signals().advance()) {
            time.passMillis(idleMillis);
        }

        assertThat(lookups).hasSize(2).allMatch(it -> it - repairedAtMillis < 20 * Intervals.SECOND);
        assertThat(loops.follow().driver().status().lookupProblem()).isEmpty();
    }

    @Test
    void aNodeThatStartsWithoutLinksRetriesQuicklyAtFirstAndRarelyLater() {
        offline = true;
        follow("seed");
        watchFor(2 * Intervals.MINUTE);
        assertThat(lookups).hasSizeGreaterThanOrEqualTo(16);

        watchFor(Intervals.HOUR);
        lookups.clear();
        watchFor(Intervals.HOUR);
        assertThat(lookups).hasSizeLessThanOrEqualTo(6);
    }
}
