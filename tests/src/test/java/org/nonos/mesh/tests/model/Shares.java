package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ShareAttempt;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.zone.ZoneHead;

/** Shares files from the command, from REST or for a watch, and records what the user was told. */
final class Shares {
    private final Laptop laptop;
    private final VirtualNode node;
    private final Sources sources;
    private final Mirror webMirror;

    Shares(Laptop laptop, Sources sources, Mirror webMirror) {
        this.laptop = laptop;
        this.node = laptop.node;
        this.sources = sources;
        this.webMirror = webMirror;
    }

    /** Runs {@code mesh share FOLDER --as NAME}, and returns its source if the command got as far as its report. */
    Optional<ShareSource> fromFolder(Step step) throws IOException {
        List<String> excludes = step.has(Option.EXCLUDE) ? List.of(step.file()) : List.of();
        boolean reset = step.has(Option.RESET_EXCLUDES);
        boolean secrets = step.has(Option.INCLUDE_SECRETS);
        ShareSource source;
        try {
            source = new ShareSource(List.of(sources.pathOf(step.folder())), excludes, true)
                    .after(laptop.source(step.name()), reset);
        } catch (CtlFailure refusedByTheCommand) {
            return Optional.empty();
        }
        Remembered next = (reset ? Remembered.NOTHING : laptop.remembered(step.name()))
                .from(step.folder())
                .excluding(excludes);
        return send(step, Upload.of(source, secrets), next, sources.meant(step.folder(), secrets))
                ? Optional.of(source)
                : Optional.empty();
    }

    /** Posts files that name no source, as the page and other REST clients do. */
    void fromRest(Step step) throws IOException {
        Map<String, String> files = Map.of("posted", sources.newText(), step.file(), sources.newText());
        send(
                step,
                new Upload(files, Optional.empty()),
                laptop.remembered(step.name()).withoutFolder(),
                files);
    }

    /**
     * Returns whether the share has ended without a refusal, a cancellation or a crash.
     *
     * @param next what the name should remember afterwards
     * @param meant the files that the user means, before exclusions
     */
    boolean send(Step step, Upload upload, Remembered next, Map<String, String> meant) throws IOException {
        ShareAttempt attempt = new ShareAttempt().overwriting(step.has(Option.OVERWRITE));
        upload.source().ifPresent(attempt::from);
        Interruption interruption = new Interruption(step, attempt);
        Map<String, String> files = next.filter(meant);
        node.beforeRequest = interruption;
        try {
            if (!laptop.succeeds(
                    () -> node.roles
                            .owner()
                            .share(step.request(), sources.newText(), interruption.around(upload), attempt),
                    interruption::hasCancelled)) {
                return false;
            }
        } catch (VirtualNode.Killed e) {
            node.restart();
            // After a crash the share stands as a whole or not at all, and the user looks which it is.
            if (upload.source().equals(Optional.of(node.roles.owned().sourceOf(step.name())))) {
                laptop.names.put(step.name(), next);
            }
            laptop.zone(step.name()).ifPresent(zone -> tried(step, zone, files));
            return false;
        } finally {
            node.beforeRequest = _ -> {};
        }
        laptop.names.put(step.name(), next);
        OwnedZone zone = laptop.zone(step.name()).orElseThrow();
        tried(step, zone, files);
        if (!zone.isOvertaken() && !zone.head().isWithdrawn()) {
            requireWhole(step, zone, files);
            report(step, zone, files);
        }
        return true;
    }

    private void tried(Step step, OwnedZone zone, Map<String, String> files) {
        Told told = laptop.told(zone);
        told.behind &= !step.has(Option.OVERWRITE);
        if (step.has(Option.FORCE) || !files.isEmpty() || told.possible.isEmpty() || told.intended.contains(files)) {
            told.tried(files);
        }
        told.limitBy(zone.head(), laptop.nowMillis());
    }

    /** A share that was not cancelled in time stands with all its options. */
    private void requireWhole(Step step, OwnedZone zone, Map<String, String> files) {
        ZoneHead head = zone.head();
        assertThat(Reading.of(
                                head,
                                zone.address(),
                                id -> node.storage.ownPacks().read(zone.hash(), id))
                        .map(Reading::files))
                .as("the share stored other files than were meant")
                .contains(files);
        step.request()
                .copies()
                .ifPresent(it -> assertThat(head.copies()).as("the copies").isEqualTo(it));
        step.request()
                .lifetimeMillis()
                .ifPresent(it -> assertThat(head.expiresAtMillis() - head.signedAtMillis())
                        .as("the lifetime")
                        .isEqualTo(it));
        if (step.has(Option.FRESH)) {
            assertThat(node.roles.owned().history().of(zone.hash()))
                    .as("the history after --fresh")
                    .hasSize(1);
        }
    }

    private void report(Step step, OwnedZone zone, Map<String, String> files) {
        Told told = laptop.told(zone);
        ZoneStatus status = laptop.status(zone);
        if (step.has(Option.FRESH)) {
            assertThat(told.packs)
                    .as("--fresh reused a pack")
                    .noneMatch(zone.head().packs()::contains);
            told.purging.addAll(told.packs);
        }
        if (status.state() == ZoneStatus.State.MIRRORED) {
            told.mirrored(files, zone.head().expiresAtMillis());
        }
        if (told.web == Told.Web.ON
                && Told.isShared(status)
                && !status.isIncomplete()
                && webMirror.answers()
                && node.clockAheadMillis == 0) {
            assertThat(webMirror.asBrowser(told.address, laptop.nowMillis()).map(Reading::files))
                    .as("browsers do not get a share that was called complete")
                    .contains(files);
        }
    }
}
