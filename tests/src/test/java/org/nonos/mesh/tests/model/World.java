package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.ctl.publish.ShareSource;

/**
 * An owner, two invited mirrors and a reader in virtual time. The small mirror also serves browsers and stores zones for strangers.
 * After each step, {@link Promises} checks what the owner was told.
 */
final class World {
    private static final long LARGE_QUOTA_BYTES = 100_000_000;

    /** This is room for two heads and four chunks. */
    private static final long SMALL_QUOTA_BYTES = 300_000;

    private static final List<ZoneRecovery.Choice> CHOICES = List.of(
            ZoneRecovery.Choice.NONE,
            ZoneRecovery.Choice.ADOPT,
            ZoneRecovery.Choice.OVERWRITE,
            ZoneRecovery.Choice.NONE);
    private static final List<Long> WAITS = List.of(Intervals.MINUTE, Intervals.HOUR, Intervals.DAY, 5 * Intervals.DAY);

    private final VirtualMesh mesh;
    private final VirtualNode reader;
    private final List<Mirror> mirrors;
    private final Laptop laptop;
    private final Sources sources;
    private final Shares shares;
    private final Jobs jobs;
    private final Backup backup;
    private final Owner owner;
    private final Promises promises;
    private final List<Follower> folders;
    private int edits;

    World(Path home) throws IOException {
        mesh = new VirtualMesh(home, 1);
        mesh.encodes = false;
        VirtualNode node = mesh.add();
        Mirror large = new Mirror(mesh.add(), node, LARGE_QUOTA_BYTES);
        Mirror small = new Mirror(mesh.add(), node, SMALL_QUOTA_BYTES);
        small.openToStrangersAndBrowsers();
        mirrors = List.of(large, small);
        reader = mesh.add();
        laptop = new Laptop(mesh, node, List.of(large.node, small.node, reader, node));
        sources = new Sources(home);
        shares = new Shares(laptop, sources, small);
        jobs = new Jobs(laptop, sources, shares);
        backup = new Backup(laptop, jobs, home.resolve("backup"));
        owner = new Owner(laptop, backup);
        promises = new Promises(mesh, node, mirrors);
        InstantSource clock = () -> Instant.ofEpochMilli(mesh.nowMillis());
        folders = List.of(new Follower(home.resolve("one"), clock), new Follower(home.resolve("two"), clock));
    }

    void run(Step step) throws IOException, InterruptedException {
        apply(step);
        laptop.list();
        mesh.advance(Intervals.SECOND);
        laptop.list();
        for (Told told : laptop.links) {
            promises.check(told);
        }
    }

    private void apply(Step step) throws IOException, InterruptedException {
        Mirror mirror = mirrors.get(step.b() < 4 ? 0 : 1);
        VirtualNode victim = step.b() % 4 == 0 ? laptop.node : mirror.node;
        switch (step.kind()) {
            case SHARE, EXCLUDE, KEEP_WATCH -> share(step);
            case UPDATE, FRESH, SERVE_ALONE, OVERFLOW, MOVE, OVERWRITE, CANCEL -> update(step);
            case UPLOAD -> shares.fromRest(step);
            case RUN_WATCH -> jobs.run(step);
            case WEB_ON -> owner.enableWeb(step.name());
            case WEB_OFF -> owner.disableWeb(step.name());
            case EDIT -> sources.edit(step.folder(), step.file());
            case DELETE -> sources.delete(step.folder(), step.file());
            case EMPTY_SOURCE -> {
                sources.empty(step.folder());
                share(step);
            }
            case INTERRUPTED_GET -> sources.leaveDownload(step.folder());
            case LABEL -> owner.label(step.name());
            case UNDO -> owner.undo(step.name(), 1 + step.b() % 2);
            case WITHDRAW -> owner.withdraw(step.name());
            case NEW_LINK -> {
                owner.withdraw(step.name());
                laptop.list();
                share(step);
            }
            case GET, FOLLOW -> read(step);
            case EDIT_COPY -> folders.get(step.a() % 2).edit(step.file(), "the reader's edit " + "!".repeat(++edits));
            case BACK_UP -> backup.make();
            case RESTORE -> backup.restore(step.b() % 3 == 0);
            case RECOVER -> owner.recoverAll();
            case RECOVER_NAME -> owner.recover(step.name());
            case ROTATE -> owner.rotate(step.name(), CHOICES.get(step.b() % CHOICES.size()));
            case REVOKE -> revoke(mirror, step.b() % 2 == 0);
            case FILL_QUOTA -> fillQuotas(step, mirror);
            case OFFLINE -> victim.partition = victim.equals(laptop.node) ? 1 : 2 + mirrors.indexOf(mirror);
            case CLOCK_JUMP -> jump(victim, step);
            case KILL -> kill(step.b() % 2 == 0 ? laptop.node : mirror.node, step);
            case RESTART -> victim.restart();
            case REPAIR -> repair();
            case WAIT -> mesh.advance(WAITS.get(step.b() % WAITS.size()));
        }
    }

    private void update(Step step) throws IOException {
        sources.update(step);
        share(step);
    }

    private void share(Step step) throws IOException {
        Optional<ShareSource> source = shares.fromFolder(step);
        if (source.isPresent()) {
            jobs.afterShare(step, source.get());
        }
    }

    private void read(Step step) throws IOException, InterruptedException {
        if (laptop.links.isEmpty()) {
            return;
        }
        Told told = laptop.links.get(step.a() % laptop.links.size());
        try {
            OpenVersion version = new OpenVersion(reader, reader.open(told.link));
            assertThat(version.read().zone().head().version())
                    .as("the reader went back")
                    .isGreaterThanOrEqualTo(told.seen);
            told.seen = version.read().zone().head().version();
            Follower folder = folders.get(step.b() % 2);
            if (step.kind() == Step.Kind.GET) {
                folder.get(version.files());
            } else {
                folder.follow(told.link, version);
            }
        } catch (ZoneFailure unreadable) {
            // The promises say when a link must be readable.
        }
    }

    private void revoke(Mirror mirror, boolean purge) {
        mirror.revoke(purge);
        laptop.links.forEach(Told::doubtWeb);
        if (purge) {
            laptop.links.forEach(Told::unpromised);
        }
    }

    /** Fills one quota, or both. */
    private void fillQuotas(Step step, Mirror mirror) {
        (step.b() % 2 == 0 ? mirrors : List.of(mirror)).forEach(Mirror::fillQuota);
    }

    private void jump(VirtualNode node, Step step) {
        node.clockAheadMillis = (step.a() % 4 == 0 ? -1 : 1) * (200L + step.b()) * Intervals.DAY;
        if (step.a() % 3 > 0) {
            node.restart();
        }
        mesh.advance(Intervals.HOUR);
    }

    private void kill(VirtualNode node, Step step) throws IOException {
        node.writesUntilKilled = step.moment();
        try {
            update(step);
        } finally {
            node.restart();
        }
    }

    private void repair() {
        for (VirtualNode node : List.of(laptop.node, mirrors.getFirst().node, mirrors.getLast().node)) {
            node.partition = 0;
            node.clockAheadMillis = 0;
        }
        mirrors.forEach(Mirror::resetQuota);
    }
}
