package org.nonos.mesh.apps.sharing.zone;

import java.io.IOException;
import java.io.InputStream;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.ZoneEntry;

/** Takes files and folders in path order. */
@FunctionalInterface
public interface EntrySink {
    /** Must read exactly the entry's bytes, and leave the stream open. */
    void add(ZoneEntry entry, FileAttributes attributes, InputStream content) throws IOException;

    default void add(ZoneEntry entry, InputStream content) throws IOException {
        add(entry, FileAttributes.NONE, content);
    }

    /** Carries over what the previous version has from one path to another, if there is such a version. Precedes all entries. */
    default void keep(String firstPath, String lastPath) throws IOException {}
}
