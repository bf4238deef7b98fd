package org.nonos.mesh.gateway.zone;

import java.io.IOException;
import java.io.InputStream;
import org.nonos.mesh.zone.ZoneEntry;

/** Takes files and folders in path order. */
@FunctionalInterface
public interface EntrySink {
    /** Must read exactly the entry's bytes, and leave the stream open. */
    void add(ZoneEntry entry, InputStream content) throws IOException;
}
