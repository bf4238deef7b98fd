package org.nonos.mesh.gateway.zone.owner;

import java.io.IOException;
import org.nonos.mesh.gateway.zone.EntrySink;

/** The files of a version that is being shared. */
@FunctionalInterface
public interface FileSource {

    /** Adds the entries in path order. Nothing is shared if it throws. */
    void writeTo(EntrySink sink) throws IOException;
}
