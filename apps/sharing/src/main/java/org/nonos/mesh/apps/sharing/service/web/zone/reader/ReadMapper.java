package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.admin.zone.NameJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.apps.sharing.zone.node.TypedNames;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.reader.PetnameTable;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.reader.Selection;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneHead;

/** What a name means, as JSON. */
final class ReadMapper {
    private ReadMapper() {}

    static ReadJson of(ReadTable.Read read, long confirmedTimeMillis) {
        FoundZone zone = read.zone();
        Selection selection = read.selection().orElse(new Selection("", Optional.empty(), 0, 0));
        String failure = String.valueOf(read.failure().get());
        return new ReadJsonBuilder()
                .readId(read.id())
                .kind(read.selection()
                        .map(it -> it.file().isPresent() ? "file" : "folder")
                        .orElse("labels"))
                .path(selection.path())
                .folderName(selection.folderName().isEmpty() ? null : selection.folderName())
                .zoneId(ZoneCalls.idOf(zone.head().zone().hash()))
                .version(zone.head().version().toString())
                .expiresAtMillis(zone.head().expiresAtMillis())
                .confirmed(zone.confirmed())
                .contentId(read.contentId().hex())
                .entries(selection.entries())
                .bytes(selection.bytes())
                .fetchedBytes(read.fetcher().fetchedBytes())
                .labels(ZoneCalls.labels(zone.content()))
                .failure(failure.isEmpty() ? null : failure)
                .directMirror(zone.direct().map(it -> it.onionAddress().text()).orElse(null))
                .confirmedTimeMillis(confirmedTimeMillis)
                .build();
    }

    static ReadJson of(ReaderService.Opened.Label label, long confirmedTimeMillis) {
        Resolution.Target target = label.target();
        Optional<ZoneHead> head = label.followed().map(it -> it.zone().head());
        String kind = switch (target.target()) {
            case LabelTarget.Capsule _ -> "capsule";
            case LabelTarget.Service _ -> "service";
            case LabelTarget.Node _ -> "node";
            case LabelTarget.Zone _ -> throw new IllegalArgumentException("a zone is read, not named");
        };
        return new ReadJsonBuilder()
                .readId(label.followed().map(ReadTable.Read::id).orElse(""))
                .kind(kind)
                .target(TypedNames.secretText(target.target()))
                .path(target.path())
                .zoneId(head.map(it -> ZoneCalls.idOf(it.zone().hash())).orElse(null))
                .version(head.map(it -> it.version().toString()).orElse(null))
                .expiresAtMillis(head.map(ZoneHead::expiresAtMillis).orElse(0L))
                .confirmed(label.confirmed())
                .contentId("")
                .labels(companions(label))
                .confirmedTimeMillis(head.isPresent() ? confirmedTimeMillis : 0)
                .build();
    }

    static NameJson of(PetnameTable.Binding binding) {
        return new NameJson(binding.name().text(), binding.link().secretText());
    }

    /** A follower needs the approvals from the same head as its label. */
    private static Map<String, String> companions(ReaderService.Opened.Label label) {
        Map<String, String> labels = new TreeMap<>();
        label.followed()
                .ifPresent(it -> labels.putAll(ZoneCalls.labels(it.zone().content())));
        labels.keySet().removeIf(it -> !it.endsWith(Companion.LABEL_ENDING));
        return labels;
    }
}
