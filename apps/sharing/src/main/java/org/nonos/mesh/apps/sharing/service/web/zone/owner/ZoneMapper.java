package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.ChangesJson;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.admin.zone.ZoneJsonBuilder;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.WrittenVersion;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneNotes;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneSource;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneVersion;

/** An owned zone as JSON. */
public final class ZoneMapper {
    private static final String OVERTAKEN =
            "This version was not written here. After a restored backup run mesh zone recover; otherwise its key is stolen, so run mesh zone rotate.";

    private static final String UNPROTECTED =
            "The state layer has not confirmed that it keeps the capsules that this zone's labels name, so they can still be"
                    + " removed. This node tries again while it runs; check the layer with mesh status.";

    private ZoneMapper() {}

    static ZoneJson of(OwnerService.View view) {
        return of(view, UnaryOperator.identity(), null);
    }

    public static ZoneJson of(OwnerService.LabelChange change) {
        return of(change.view(), UnaryOperator.identity(), null, Optional.of(change));
    }

    static ZoneJson of(OwnerService.View view, UnaryOperator<ZoneLink> extend, @Nullable ChangesJson changes) {
        return of(view, extend, changes, Optional.empty());
    }

    /** @param change is present in the answer to a request that has set a label */
    private static ZoneJson of(
            OwnerService.View view,
            UnaryOperator<ZoneLink> extend,
            @Nullable ChangesJson changes,
            Optional<OwnerService.LabelChange> change) {
        OwnerService.LabelState labels = view.labels();
        boolean unprotected = change.isPresent() && !labels.isProtected();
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
        return new ZoneJsonBuilder()
                .zoneId(ZoneCalls.idOf(zone.hash()))
                .name(zone.name().isEmpty() ? null : zone.name())
                .link(view.web().map(it -> it.secretText(link)).orElseGet(link::secretText))
                .version(head.version().toString())
                .state(status.state().name().toLowerCase(Locale.ROOT))
                .expiresAtMillis(head.expiresAtMillis())
                .entries(written.entries())
                .bytes(written.bytes())
                .addedBytes(written.addedBytes())
                .retainedBytes(written.retainedBytes())
                .wantedCopies(head.copies())
                .mirrors(
                        ended
                                ? List.of()
                                : zone.holders().stream()
                                        .map(it -> it.onionAddress().text())
                                        .toList())
                .directories(status.directories())
                .sentBytes(status.sentBytes())
                .totalBytes(status.totalBytes())
                .hasRootKey(view.hasRootKey())
                .labels(ZoneCalls.labels(zone.content()))
                .warnings(warnings(view, unprotected))
                .bareLink(bare.secretText())
                .reach(Reach.of(link.endpoints()).id())
                .anonymity(view.exposure().sentence())
                .title(notes.title())
                .checkedAtMillis(notes.checkedAtMillis())
                .changes(changes)
                .incomplete(status.isIncomplete() || unprotected)
                .undelivered(labels.undelivered())
                .lastsUntilMillis(labels.lastsUntilMillis())
                .labelHolders(holders(labels))
                .created(change.filter(OwnerService.LabelChange::created).isPresent())
                .patchProblem(change.map(OwnerService.LabelChange::patchProblem)
                        .filter(it -> !it.isEmpty())
                        .orElse(null))
                .build();
    }

    private static List<String> warnings(OwnerService.View view, boolean unprotected) {
        List<String> warnings = new ArrayList<>(view.status().warnings());
        view.heldBack().filter(_ -> !warnings.isEmpty()).ifPresent(warnings::add);
        if (view.status().overtaken()) {
            warnings.add(OVERTAKEN);
        }
        if (unprotected) {
            warnings.add(UNPROTECTED);
        }
        view.labels().holders().entrySet().stream()
                .filter(it -> it.getValue() == LabelledCapsules.Holders.NONE)
                .map(it -> unheld(it.getKey()))
                .sorted()
                .forEach(warnings::add);
        return warnings;
    }

    private static String unheld(Label label) {
        return "No node is known to offer the capsule that the label " + label.text()
                + " names, so new followers cannot fetch it. Publish the release again with mesh capsule publish --as,"
                + " or run mesh seed with the capsule's id on a node that has it and then on this one.";
    }

    private static Map<String, String> holders(OwnerService.LabelState labels) {
        Map<String, String> holders = new TreeMap<>();
        labels.holders()
                .forEach((label, it) -> holders.put(label.text(), it.name().toLowerCase(Locale.ROOT)));
        return holders;
    }

    static ZoneSource source(SourceJson body) {
        return new ZoneSource(
                Objects.requireNonNullElse(body.paths(), List.of()),
                Objects.requireNonNullElse(body.excludes(), List.of()),
                body.noTimes());
    }
}
