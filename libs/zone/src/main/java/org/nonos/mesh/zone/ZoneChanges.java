package org.nonos.mesh.zone;

import java.io.IOException;

/** How many files one version has added to another, changed and removed, and how many names both have. Folders do not count. */
public record ZoneChanges(int added, int changed, int removed, int common) {

    /** Returns whether most files of each version have a name that the other has too. */
    public boolean keepsMostNames() {
        return common > added && common > removed;
    }

    /** Reads only the indexes. A file counts as changed unless its kind, size, attributes and {@link ZoneReader#contentTag} are the same. */
    public static ZoneChanges between(ZoneReader before, ZoneReader after) throws IOException {
        EntryCursor old = new EntryCursor(before.index);
        int common = 0;
        int changed = 0;
        for (EntryCursor next = new EntryCursor(after.index); next.hasEntry(); ) {
            EntryCursor.Stored now = next.take();
            while (old.isBefore(now.entry().path())) {
                old.take();
            }
            if (isFile(now) && old.isAt(now.entry().path())) {
                EntryCursor.Stored then = old.take();
                boolean same =
                        then.entry().equals(now.entry()) && then.attributes().equals(now.attributes());
                common += isFile(then) ? 1 : 0;
                changed += isFile(then) && !same ? 1 : 0;
            }
        }
        return new ZoneChanges(countFiles(after) - common, changed, countFiles(before) - common, common);
    }

    /** Of a version that follows none. */
    public static ZoneChanges first(ZoneReader version) throws IOException {
        return new ZoneChanges(countFiles(version), 0, 0, 0);
    }

    private static int countFiles(ZoneReader version) throws IOException {
        int files = 0;
        for (EntryCursor each = new EntryCursor(version.index); each.hasEntry(); ) {
            files += isFile(each.take()) ? 1 : 0;
        }
        return files;
    }

    private static boolean isFile(EntryCursor.Stored stored) {
        return stored.entry().kind() != ZoneEntry.Kind.FOLDER;
    }
}
