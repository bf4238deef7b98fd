package org.nonos.mesh.gateway.overlay;

import java.io.IOException;

/** The connection to a daemon's control port, and the machine that both run on. */
public interface ControlWire {

    /** What has come within the time; no bytes if nothing has. Throws once the daemon has closed. */
    byte[] read(long waitMillis) throws IOException;

    void write(byte[] bytes) throws IOException;

    /** The first bytes of a file. */
    byte[] file(String path, int mostBytes) throws IOException;
}
