package org.nonos.mesh.apps.sharing.zone.owner;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;

/** Leaves out what a zone's remembered exclusions match, whoever sends the files. */
record FilteredSource(FileSource files, SelectionRules rules) implements FileSource {
    static FileSource of(FileSource files, ZoneSource remembered) {
        return remembered.excludes().isEmpty()
                ? files
                : new FilteredSource(files, SelectionRules.of(remembered.excludes(), true));
    }

    @Override
    public void writeTo(EntrySink sink) throws IOException {
        files.writeTo(new EntrySink() {
            private String excludedFolder = "/";

            @Override
            public void add(ZoneEntry entry, FileAttributes attributes, InputStream content) throws IOException {
                if (!entry.path().startsWith(excludedFolder)) {
                    if (!excludes(entry)) {
                        sink.add(entry, attributes, content);
                        return;
                    }
                    excludedFolder = entry.path() + "/";
                }
                content.skipNBytes(entry.bytes());
            }

            @Override
            public void keep(String firstPath, String lastPath) throws IOException {
                sink.keep(firstPath, lastPath);
            }
        });
    }

    private boolean excludes(ZoneEntry entry) {
        try {
            return rules.exclusion(entry.path(), entry.path(), entry.kind() == ZoneEntry.Kind.FOLDER)
                    .isPresent();
        } catch (PatternException spellsItButMisses) {
            return true;
        }
    }

    @Override
    public Optional<Bytes32> base() {
        return files.base();
    }

    @Override
    public Optional<String> folderName() {
        return files.folderName();
    }

    @Override
    public OptionalLong expectedBytes() {
        return files.expectedBytes();
    }

    @Override
    public void written(Summary summary) {
        files.written(summary);
    }
}
