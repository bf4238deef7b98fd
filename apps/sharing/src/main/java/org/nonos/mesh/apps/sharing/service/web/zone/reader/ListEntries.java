package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import java.util.HexFormat;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.zone.ZoneEntry;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

@ApiEndpoint(
        summary = "Streams the archive's entries without their content, as one JSON array of EntryJson. It needs"
                + " the admin token.",
        adminOnly = true)
record ListEntries(ReaderService reader) {

    @GetMapping("/reads/{id}/entries")
    Mono<Void> listEntries(@PathVariable String id, ServerHttpResponse response) {
        return Downloads.begin(reader.reads(), id)
                .flatMap(read -> Downloads.send(reader.reads(), read, false, response, (files, out) -> {
                    // Not closed after a failure, which would complete the array.
                    JsonGenerator json =
                            JsonMapper.shared().createGenerator(out).writeStartArray();
                    read.selection()
                            .orElseThrow()
                            .list(
                                    files,
                                    (entry, attributes, tag) -> new EntryJson(
                                                    entry.path(),
                                                    entry.kind() == ZoneEntry.Kind.FOLDER,
                                                    entry.bytes(),
                                                    attributes.mode(entry.kind()),
                                                    attributes.modifiedSeconds(),
                                                    tag == 0
                                                            ? ""
                                                            : HexFormat.of().toHexDigits(tag))
                                            .write(json));
                    json.writeEndArray().flush();
                }));
    }
}
