package org.nonos.mesh.tests.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.reader.Selection;
import org.nonos.mesh.install.Part;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.install.VersionSource;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneHead;

/** A read of a virtual node, in the forms in which REST would pass it to the command. */
record OpenVersion(VirtualNode node, ReadTable.Read read) implements VersionSource {
    ReadJson json() {
        ZoneHead head = read.zone().head();
        return new ReadJsonBuilder()
                .readId(read.id())
                .kind("folder")
                .zoneId(head.zone().hash().hex())
                .version(head.version().toString())
                .confirmed(true)
                .contentId(read.contentId().hex())
                .entries(selection().entries())
                .bytes(selection().bytes())
                .path("")
                .build();
    }

    private Selection selection() {
        return read.selection().orElseThrow();
    }

    Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        copy(Optional.empty(), (entry, _, content) -> {
            if (entry.kind() != ZoneEntry.Kind.FOLDER) {
                files.put(entry.path(), new String(content.readNBytes((int) entry.bytes()), UTF_8));
            }
        });
        return files;
    }

    @Override
    public Optional<List<EntryJson>> entries() {
        List<EntryJson> all = new ArrayList<>();
        node.roles
                .reads()
                .download(
                        read,
                        reader -> selection()
                                .list(
                                        reader,
                                        (entry, attributes, tag) -> all.add(new EntryJson(
                                                entry.path(),
                                                entry.kind() == ZoneEntry.Kind.FOLDER,
                                                entry.bytes(),
                                                attributes.mode(entry.kind()),
                                                attributes.modifiedSeconds(),
                                                tag == 0 ? "" : HexFormat.of().toHexDigits(tag)))));
        return Optional.of(all);
    }

    @Override
    public void download(Part part, Staging staging) throws IOException {
        Files.createDirectories(staging.content());
        copy(part.only(), (entry, _, content) -> {
            Path path = staging.content().resolve(entry.path());
            if (entry.kind() == ZoneEntry.Kind.FOLDER) {
                Files.createDirectories(path);
            } else {
                Files.write(path, content.readNBytes((int) entry.bytes()));
            }
        });
    }

    private void copy(Optional<BitSet> only, EntrySink sink) {
        node.roles.reads().download(read, reader -> selection().copy(reader, only, 0, 0, sink));
    }
}
