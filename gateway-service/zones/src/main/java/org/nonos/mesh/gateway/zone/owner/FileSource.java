package org.nonos.mesh.gateway.zone.owner;

import java.io.IOException;
import java.io.InputStream;
import org.nonos.mesh.zone.ZoneEntry;

/** The files of a version that is being shared. */
@FunctionalInterface
public interface FileSource {

    /** Takes one entry, and reads its content to the end. */
    @FunctionalInterface
    interface Sink {
        void add(ZoneEntry entry, InputStream content) throws IOException;
    }

    /** Adds the entries in path order. Nothing is shared if it throws. */
    void writeTo(Sink sink) throws IOException;
}
