package org.nonos.mesh.install;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.Substitute;
import org.nonos.mesh.zone.ZoneEntry;

/** Where the entries of a download lie. Each path that differs from the sender's is recorded first, so that the download can resume. */
public final class StagedNames {
    static final String JOURNAL = "names";

    private final Staging staging;
    private final Part part;
    private final List<Substitute> substitutes = new ArrayList<>();
    private final NameMapping mapping;

    public StagedNames(Staging staging, Part part) throws IOException {
        this.staging = staging;
        this.part = part;
        this.mapping = new NameMapping(staging.rules(), substitutes::add);
    }

    /** The sender's path for each entry on disk, in the archive's order, with its local path. */
    public SortedMap<String, String> found() throws IOException {
        Map<String, String> originals = new HashMap<>();
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(staging.resolve(JOURNAL))))) {
            while (true) {
                originals.put(in.readUTF(), in.readUTF());
            }
        } catch (NoSuchFileException | EOFException | UTFDataFormatException end) {
            // If a power failure has cost a record, the archive will not continue the files, and the download starts
            // over.
        }
        SortedMap<String, String> found = new TreeMap<>(ZoneEntry.PATH_ORDER);
        staging.names().forEach(local -> found.put(originals.getOrDefault(local, local), local));
        return found;
    }

    /** For each entry in turn. A part's names depend on the entries that it leaves out, so it brings them along. */
    public Optional<String> localPath(String path) {
        return Optional.ofNullable(part.only().isPresent() ? part.localPaths().get(path) : mapping.next(path));
    }

    /** Where to write the next entry. */
    public Path claim(String path) throws IOException {
        String local = localPath(path).orElseThrow(() -> new BadArchive("they differ from the zone's list of files"));
        if (!local.equals(path)) {
            try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(
                    staging.resolve(JOURNAL), StandardOpenOption.CREATE, StandardOpenOption.APPEND)))) {
                out.writeUTF(local);
                out.writeUTF(path);
            }
        }
        return staging.content().resolve(local);
    }

    /** Of a whole download. */
    public List<Substitute> substitutes() {
        return substitutes;
    }
}
