package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.mirror.Grant;
import org.nonos.mesh.gateway.zone.node.VirtualMesh;
import org.nonos.mesh.gateway.zone.node.VirtualNode;
import org.nonos.mesh.gateway.zone.owner.ZoneRecovery;
import org.springframework.util.FileSystemUtils;

/** An owner, an invited mirror and a reader in virtual time. After each step, a stranger checks what the owner was told. */
final class World {
    private static final long QUOTA_BYTES = 100_000_000;
    private static final List<ZoneRecovery.Choice> CHOICES = List.of(
            ZoneRecovery.Choice.NONE,
            ZoneRecovery.Choice.ADOPT,
            ZoneRecovery.Choice.OVERWRITE,
            ZoneRecovery.Choice.NONE);
    private static final List<Long> WAITS = List.of(Intervals.MINUTE, Intervals.HOUR, Intervals.DAY, 5 * Intervals.DAY);

    private final VirtualMesh mesh;
    private final VirtualNode laptop;
    private final VirtualNode mirror;
    private final VirtualNode reader;
    private final Owner owner;
    private final List<Follower> folders;
    private final Grant grant;
    private int edits;

    World(Path home) throws IOException {
        mesh = new VirtualMesh(home, 1);
        mesh.encodes = false;
        laptop = mesh.add();
        mirror = mesh.add();
        reader = mesh.add();
        grant = mirror.invite(laptop, QUOTA_BYTES);
        owner = new Owner(laptop, home);
        InstantSource clock = () -> Instant.ofEpochMilli(mesh.nowMillis());
        folders = List.of(new Follower(home.resolve("one"), clock), new Follower(home.resolve("two"), clock));
    }

    void run(Step step) throws IOException, InterruptedException {
        try {
            apply(step);
        } catch (ZoneFailure refused) {
            // A refusal promises that nothing has changed.
        }
        mesh.advance(Intervals.SECOND);
        for (Told told : owner.links) {
            check(told);
        }
    }

    private void apply(Step step) throws IOException, InterruptedException {
        VirtualNode victim = step.b() % 2 == 0 ? laptop : mirror;
        switch (step.kind()) {
            case SHARE, EXCLUDE, FORCE -> owner.share(step);
            case UPDATE, OVERWRITE, CANCEL -> update(step);
            case EDIT -> edit(step);
            case DELETE -> owner.delete(step.name(), step.file());
            case EMPTY_SOURCE -> {
                owner.empty(step.name());
                owner.share(step);
            }
            case INTERRUPTED_GET -> owner.leaveDownload(step.name());
            case LABEL -> owner.label(step.name());
            case UNDO -> owner.undo(step.name(), 1 + step.b() % 2);
            case WITHDRAW -> owner.withdraw(step.name());
            case GET, FOLLOW -> read(step);
            case EDIT_COPY -> folders.get(step.a() % 2).edit(step.file(), "the reader's edit " + "!".repeat(++edits));
            case BACK_UP -> owner.backUp();
            case RESTORE -> owner.restore(step.b() % 3 == 0);
            case RECOVER -> owner.recover();
            case ROTATE -> owner.rotate(step.name(), CHOICES.get(step.b() % CHOICES.size()));
            case REVOKE -> revoke(step.b() % 2 == 0);
            case FILL_QUOTA -> mirror.roles.mirror().grants().setQuota(grant, 1);
            case OFFLINE -> victim.partition = 1 + step.b() % 2;
            case CLOCK_JUMP -> jump(victim, step);
            case KILL -> kill(victim, step);
            case RESTART -> victim.restart();
            case REPAIR -> repair();
            case WAIT -> mesh.advance(WAITS.get(step.b() % WAITS.size()));
        }
    }

    private void edit(Step step) throws IOException {
        owner.edit(step.name(), step.file(), "edit " + ++edits);
    }

    private void update(Step step) throws IOException {
        edit(step);
        owner.share(step);
    }

    private void read(Step step) throws IOException, InterruptedException {
        if (!owner.links.isEmpty()) {
            Told told = owner.links.get(step.a() % owner.links.size());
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
        }
    }

    private void revoke(boolean purge) {
        mirror.roles.mirror().revoke(grant, purge);
        if (purge) {
            owner.links.forEach(Told::unpromised);
        }
    }

    private void jump(VirtualNode node, Step step) {
        node.clockAheadMillis = (step.a() % 4 == 0 ? -1 : 1) * (200L + step.b()) * Intervals.DAY;
        if (step.a() % 3 > 0) {
            node.restart();
        }
        mesh.advance(Intervals.HOUR);
    }

    private void kill(VirtualNode node, Step step) throws IOException {
        node.writesUntilKilled = (step.a() + 12 * (step.b() / 2)) % 13;
        try {
            update(step);
        } finally {
            node.restart();
        }
    }

    private void repair() {
        for (VirtualNode node : List.of(laptop, mirror)) {
            node.partition = 0;
            node.clockAheadMillis = 0;
        }
        mirror.roles.mirror().grants().setQuota(grant, QUOTA_BYTES);
    }

    private void check(Told told) throws IOException {
        Optional<Map<String, String>> read = readAsStranger(told);
        read.ifPresent(
                it -> assertThat(told.intended).as("never meant to be shared").contains(it));
        boolean mirrorAnswers = mirror.partition == 0 && mirror.clockAheadMillis == 0;
        if (told.withdrawn) {
            assertThat(read).as("a withdrawn link was read").isEmpty();
        }
        if (mirrorAnswers && mesh.nowMillis() < told.availableUntilMillis) {
            laptop.online = false;
            assertThat(readAsStranger(told).orElse(null)).as("called available").isIn(told.possible);
            laptop.online = true;
        }
    }

    private Optional<Map<String, String>> readAsStranger(Told told) throws IOException {
        VirtualNode stranger = mesh.visitor();
        try {
            return Optional.of(new OpenVersion(stranger, stranger.open(told.link)).files());
        } catch (ZoneFailure e) {
            return Optional.empty();
        } finally {
            FileSystemUtils.deleteRecursively(stranger.folder());
        }
    }
}
