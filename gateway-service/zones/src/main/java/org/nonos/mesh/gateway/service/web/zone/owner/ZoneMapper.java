package org.nonos.mesh.gateway.service.web.zone.owner;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.ChangesJson;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.OwnerService;
import org.nonos.mesh.gateway.zone.owner.OwnedZone;
import org.nonos.mesh.gateway.zone.owner.WrittenVersion;
import org.nonos.mesh.gateway.zone.owner.ZoneNotes;
import org.nonos.mesh.gateway.zone.owner.ZoneSource;
import org.nonos.mesh.gateway.zone.owner.ZoneStatus;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneVersion;

/** An owned zone as JSON. */
final class ZoneMapper {
    private static final String OVERTAKEN =
            "This version was not written here. After a restored backup run mesh zone recover; otherwise its key is stolen, so run mesh zone rotate.";

    private ZoneMapper() {}

    static ZoneJson of(OwnerService.View view) {
        return of(view, UnaryOperator.identity(), null);
    }

    static ZoneJson of(OwnerService.View view, UnaryOperator<ZoneLink> extend, @Nullable ChangesJson changes) {
        ZoneStatus status = view.status();
        OwnedZone zone = view.zone();
        ZoneHead head = zone.head();
        WrittenVersion written = zone.written();
        boolean unlisted = status.directories() == 0 && !status.problems().isEmpty();
        List<Contact> contacts = view.contacts();
        // New readers then refuse the keys of earlier epochs.
        ZoneVersion min = head.isFinal()
                ? ZoneVersion.FIRST
                : new ZoneVersion(head.version().epoch(), 1);
        ZoneLink bare = new ZoneLink(zone.address(), "", min, unlisted ? head.mirrors() : List.of(), Optional.empty());
        ZoneLink link = extend.apply(
                contacts.isEmpty()
                        ? bare
                        : new ZoneLink(zone.address(), "", min, List.of(), Optional.empty(), contacts));

        ZoneNotes notes = view.notes();
        boolean ended = status.state() == ZoneStatus.State.WITHDRAWN || status.state() == ZoneStatus.State.EXPIRED;
        return new ZoneJson(
                ZoneCalls.idOf(zone.hash()),
                zone.name().isEmpty() ? null : zone.name(),
                view.web().map(it -> it.secretText(link)).orElseGet(link::secretText),
                head.version().toString(),
                status.state().name().toLowerCase(Locale.ROOT),
                head.expiresAtMillis(),
                written.entries(),
                written.bytes(),
                written.addedBytes(),
                written.retainedBytes(),
                head.copies(),
                ended
                        ? List.of()
                        : zone.holders().stream()
                                .map(it -> it.onionAddress().text())
                                .toList(),
                status.directories(),
                status.sentBytes(),
                status.totalBytes(),
                view.hasRootKey(),
                ZoneCalls.labels(zone.content()),
                Stream.concat(status.warnings().stream(), Stream.of(OVERTAKEN).filter(_ -> status.overtaken()))
                        .toList(),
                bare.secretText(),
                Reach.of(link.endpoints()).id(),
                view.exposure().sentence(),
                notes.title(),
                notes.checkedAtMillis(),
                changes,
                status.isIncomplete());
    }

    static ZoneSource source(SourceJson body) {
        return new ZoneSource(
                Objects.requireNonNullElse(body.paths(), List.of()),
                Objects.requireNonNullElse(body.excludes(), List.of()),
                body.noTimes());
    }
}
