package org.nonos.mesh.tests.rollout;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.follow.FollowTableAccess;
import org.nonos.mesh.ctl.follow.FolderRollout;
import org.nonos.mesh.ctl.follow.FolderTerms;
import org.nonos.mesh.ctl.follow.HealthCheck;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.ctl.follow.UpdateHook;
import org.nonos.mesh.install.FollowOutcome;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.follow.FollowDelay;

/** A server that follows with {@code --atomic --exec --health --report --rolling}, and whose service the {@link Fleet} can see. */
final class FleetServer extends Follower implements FolderRollout.Listener {

    private final Fleet fleet;
    private final String name;
    private final List<String> required;
    private final Path root;
    private Optional<FollowedFolder> folder = Optional.empty();
    private FolderRollout rollout;
    private long sessions;
    private boolean working;

    /** This is the release that the service runs. */
    Optional<Published> service = Optional.empty();

    boolean alive = true;

    FleetServer(Fleet fleet, Path root, Machine machine, List<String> required, RandomGenerator random) {
        super(Role.FOLDER, machine, fleet.publisher, new Tally(), random);
        this.fleet = fleet;
        this.name = String.valueOf(root.getFileName());
        this.root = root;
        this.required = required;
        open();
    }

    @Override
    Optional<String> rollsAs() {
        return Optional.of(name);
    }

    @Override
    void open() {
        close();
        openTable(new FollowTable.Settings(List.of(), false, false));
        HealthCheck health = new HealthCheck(_ -> probe(), Duration.ofSeconds(3), _ -> fleet.tick());
        FolderTerms terms = new FolderTerms(
                FolderSource.spec(this, required, FollowDelay.NONE),
                Duration.ZERO,
                false,
                false,
                (_, _) -> false,
                List.of(),
                new FolderTerms.Hooks(Optional.empty(), Optional.of(this::startService), false, Optional.of(health)));
        rollout = FolderFollower.unchecked(() -> {
            folder = Optional.of(FollowedFolder.atomic(root, () -> Instant.ofEpochMilli(machine.network.nowMillis())));
            folder.get().recover();
            return new FolderRollout(new FolderRollout.Parts(
                    folder.get(),
                    new FolderSource(this, Long.toHexString(++sessions)),
                    terms,
                    this,
                    () -> Clocks.at(machine.network.nowMillis())));
        });
        // The command makes the first lookup, and the node's watcher makes the second.
        lookUp(false);
        lookUp(false);
    }

    private void startService(UpdateHook.Run run) {
        Published release = publisher.release(Bytes32.parseHex(run.variables().get("MESH_CAPSULE_ID"))
                .asOptional()
                .orElseThrow());
        service = Optional.empty();
        fleet.starts(this, release);
        service = Optional.of(release).filter(it -> !fleet.isBad(it));
    }

    private void probe() {
        if (service.isEmpty()) {
            throw new HookFailure("ended with status 7");
        }
    }

    void kill() {
        alive = false;
        service = Optional.empty();
        machine.stop();
    }

    /** Starts the machine, whose service manager starts the installed release. */
    void boot() {
        alive = true;
        repairService();
        restart();
    }

    void repairService() {
        service = status().state().running().map(it -> publisher.release(it.capsule()));
    }

    /** Does what the node's threads and the command would do in one second. The node goes on reporting while a hook runs. */
    void tick() {
        if (!alive) {
            return;
        }
        FollowTableAccess.hearSignals(folders);
        folders.tick();
        if (!working) {
            working = true;
            advance();
            working = false;
        }
    }

    boolean isWorking() {
        return working;
    }

    @Override
    void lookUp(boolean recheck) {
        FolderFollower.unchecked(() -> {
            rollout.lookUp(recheck);
            return rollout;
        });
    }

    @Override
    long advance() {
        return FolderFollower.unchecked(rollout::work);
    }

    @Override
    RolloutStatus status() {
        return rollout.status();
    }

    void close() {
        folder.ifPresent(it -> FolderFollower.unchecked(() -> {
            it.close();
            return it;
        }));
    }

    @Override
    void command(Options options) {
        throw new UnsupportedOperationException("a fleet's options do not change");
    }

    @Override
    void checkUse(List<String> findings) {
        throw new UnsupportedOperationException("the fleet checks its servers together");
    }

    @Override
    boolean rejects(Published release) {
        return fleet.isBad(release);
    }

    @Override
    public void checked(ReadJson read, FollowOutcome outcome) {
        // Only the service counts.
    }

    @Override
    public void note(String sentence) {
        // Notes are only for the user's terminal.
    }

    @Override
    public String toString() {
        return name;
    }
}
