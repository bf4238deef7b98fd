package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.Watch;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The kept watches. Each round starts from the job's file, as after a restart, and the real {@link Watch} decides it. */
final class Jobs {
    /** What the user has allowed one watch. */
    record Permit(String folder, boolean includeSecrets, Set<String> excluded, Bytes32 zone) {}

    /** By name. A watch that was said to have ended has no permit. */
    final Map<String, Permit> permits = new HashMap<>();

    private final Laptop laptop;
    private final Sources sources;
    private final Shares shares;
    private final JobFolder stored;

    Jobs(Laptop laptop, Sources sources, Shares shares) {
        this.laptop = laptop;
        this.sources = sources;
        this.shares = shares;
        this.stored = new JobFolder(laptop.node.folder());
    }

    /** Does what the command does after its share: it keeps a new watch, or ends one that the share has replaced. */
    void afterShare(Step step, ShareSource source) throws IOException {
        String name = step.name();
        Bytes32 zone = laptop.zone(name).orElseThrow().hash();
        Optional<Job> earlier = running(name);
        if (step.kind() == Step.Kind.KEEP_WATCH) {
            boolean secrets = step.has(Option.INCLUDE_SECRETS);
            stored.save(new Watch(name, zone.hex(), source.toJson(), secrets, null).toJob());
            permits.put(
                    name,
                    new Permit(step.folder(), secrets, laptop.remembered(name).excluded(), zone));
        } else if (earlier.isPresent()) {
            Watch watch = Watch.of(earlier.get());
            if (watch.next(!watch.zoneId().equals(zone.hex()), source.toJson())
                    instanceof Watch.Round.End(String reason)) {
                end(earlier.get(), reason);
            }
        }
    }

    /** Changes a watched file, and runs one round of the name's watch. */
    void run(Step step) throws IOException {
        Optional<Job> job = running(step.name());
        if (job.isEmpty()) {
            return;
        }
        Watch watch = Watch.of(job.get());
        boolean withdrawn = Bytes32.parseHex(watch.zoneId())
                .asOptional()
                .flatMap(laptop.node.roles.owned()::latest)
                .filter(it -> laptop.status(it).state() != ZoneStatus.State.WITHDRAWN)
                .isEmpty();
        switch (watch.next(withdrawn, laptop.source(step.name()))) {
            case Watch.Round.End(String reason) -> end(job.get(), reason);
            case Watch.Round.Share round -> share(step, round);
        }
    }

    private void share(Step step, Watch.Round.Share round) throws IOException {
        String name = step.name();
        assertThat(permits).as("a watch that had ended shares again").containsKey(name);
        Permit permit = permits.get(name);
        assertThat(round.source().paths())
                .as("a watch reads other paths than it was given")
                .containsExactly(sources.pathOf(permit.folder()));
        assertThat(laptop.remembered(name).folder())
                .as("a watch replaces what was shared from elsewhere")
                .contains(permit.folder());
        sources.edit(permit.folder(), step.file());
        Remembered next = laptop.remembered(name).excluding(permit.excluded());
        Map<String, String> meant = sources.meant(permit.folder(), permit.includeSecrets());
        Upload upload = Upload.of(round.source(), round.includeSecrets());
        assertThat(upload.files()).as("a watch sends files that it may not").isEqualTo(next.filter(meant));
        shares.send(step, upload, next, meant);
        assertThat(laptop.zone(name).map(OwnedZone::hash))
                .as("a watch has made a new link")
                .contains(permit.zone());
    }

    private Optional<Job> running(String name) {
        return stored.read(Watch.jobId(name)).filter(it -> !it.hasEnded());
    }

    private void end(Job job, String reason) throws IOException {
        stored.replace(job, job.end(reason));
        permits.remove(job.subject());
    }
}
