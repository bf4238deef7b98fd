package org.nonos.mesh.zone;

import java.util.Comparator;

/**
 * A file or folder in a zone.
 *
 * @param path relative, with slashes between its parts, and not normalized; it may contain control characters
 * @param bytes 0 for a folder
 */
public record ZoneEntry(String path, Kind kind, long bytes) {

    /** The order in which paths are written and listed: each folder is followed by all that it contains. */
    public static final Comparator<String> PATH_ORDER = ZonePaths::compare;

    public enum Kind {
        FOLDER,
        FILE,
        EXECUTABLE
    }

    public ZoneEntry {
        if (!ZonePaths.isValid(path)) {
            throw new IllegalArgumentException(ZonePaths.RULE);
        }
        if (bytes < 0 || kind == Kind.FOLDER && bytes != 0) {
            throw new IllegalArgumentException("an entry of kind " + kind + " cannot have " + bytes + " bytes");
        }
    }

    @Override
    public String toString() {
        return "ZoneEntry[" + kind + ", " + bytes + " bytes]";
    }
}
