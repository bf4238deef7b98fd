package org.nonos.mesh.gateway.service.web.zone.reader;

import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.admin.zone.NameJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.TypedNames;
import org.nonos.mesh.gateway.zone.reader.FoundZone;
import org.nonos.mesh.gateway.zone.reader.PetnameTable;
import org.nonos.mesh.gateway.zone.reader.ReadTable;
import org.nonos.mesh.gateway.zone.reader.Selection;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Resolution;

/** What a name means, as JSON. */
final class ReadMapper {
    private ReadMapper() {}

    static ReadJson of(ReadTable.Read read, long confirmedTimeMillis) {
        FoundZone zone = read.zone();
        Selection selection = read.selection().orElse(new Selection("", Optional.empty(), 0, 0));
        String failure = String.valueOf(read.failure().get());
        return new ReadJson(
                read.id(),
                read.selection()
                        .map(it -> it.file().isPresent() ? "file" : "folder")
                        .orElse("labels"),
                null,
                selection.path(),
                ZoneCalls.idOf(zone.head().zone().hash()),
                zone.head().version().toString(),
                zone.head().expiresAtMillis(),
                zone.confirmed(),
                read.contentId().hex(),
                selection.entries(),
                selection.bytes(),
                read.fetcher().fetchedBytes(),
                ZoneCalls.labels(zone.content()),
                failure.isEmpty() ? null : failure,
                zone.direct().map(it -> it.onionAddress().text()).orElse(null),
                confirmedTimeMillis);
    }

    static ReadJson of(Resolution.Target target, boolean confirmed) {
        String kind = switch (target.target()) {
            case LabelTarget.Capsule _ -> "capsule";
            case LabelTarget.Service _ -> "service";
            case LabelTarget.Node _ -> "node";
            case LabelTarget.Zone _ -> throw new IllegalArgumentException("a zone is read, not named");
        };
        return new ReadJson(
                "",
                kind,
                TypedNames.secretText(target.target()),
                target.path(),
                null,
                null,
                0,
                confirmed,
                "",
                0,
                0,
                0,
                Map.of(),
                null);
    }

    static NameJson of(PetnameTable.Binding binding) {
        return new NameJson(binding.name().text(), binding.link().secretText());
    }
}
