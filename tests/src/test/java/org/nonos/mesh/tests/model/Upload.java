package org.nonos.mesh.tests.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.owner.FileSource;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneSource;
import org.nonos.mesh.ctl.publish.FolderSelection;
import org.nonos.mesh.ctl.publish.ShareSource;
import org.nonos.mesh.zone.ZoneEntry;

/** An upload holds what a client sends to the node for one share, without HTTP and tar. */
record Upload(Map<String, String> files, Optional<ZoneSource> source) implements FileSource {
    /** Selects files as the command does, but without the secret scan, which waits in real time for files to settle. */
    static Upload of(ShareSource source, boolean includeSecrets) throws IOException {
        Path folder = source.paths().getFirst();
        Map<String, String> files = new TreeMap<>();
        for (String path : FolderSelection.of(folder, source.excludes(), includeSecrets)
                .files()
                .keySet()) {
            files.put(path, Files.readString(folder.resolve(path)));
        }
        return new Upload(files, Optional.of(new ZoneSource(source.toJson().paths(), source.excludes(), true)));
    }

    @Override
    public void writeTo(EntrySink sink) throws IOException {
        SortedMap<String, ZoneEntry> entries = new TreeMap<>(ZoneEntry.PATH_ORDER);
        files.forEach((path, text) -> {
            entries.put(path, new ZoneEntry(path, ZoneEntry.Kind.FILE, text.length()));
            Stream.iterate(Path.of(path).getParent(), Objects::nonNull, Path::getParent)
                    .map(Path::toString)
                    .forEach(it -> entries.put(it, new ZoneEntry(it, ZoneEntry.Kind.FOLDER, 0)));
        });
        for (ZoneEntry entry : entries.values()) {
            sink.add(
                    entry,
                    new ByteArrayInputStream(
                            files.getOrDefault(entry.path(), "").getBytes(UTF_8)));
        }
    }
}
