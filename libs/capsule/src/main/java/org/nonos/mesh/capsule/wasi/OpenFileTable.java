package org.nonos.mesh.capsule.wasi;

import java.util.HashMap;
import java.util.Map;

/** A run's descriptors. A new one gets the lowest free number. */
final class OpenFileTable {
    private static final int MAX_OPEN = 1_024;

    private final Map<Integer, OpenFile> open = new HashMap<>();

    OpenFile get(long number) {
        OpenFile file = open.get((int) number);
        if (file == null) {
            throw new ErrnoException(Errno.BADF);
        }
        return file;
    }

    /** To be called before anything is created for {@link #add}. */
    void requireRoom() {
        ErrnoException.require(open.size() < MAX_OPEN, Errno.MFILE);
    }

    int add(OpenFile file) {
        int number = 0;
        while (open.putIfAbsent(number, file) != null) {
            number++;
        }
        file.inode.addDescriptors(1);
        return number;
    }

    void close(int number) {
        get(number).inode.addDescriptors(-1);
        open.remove(number);
    }

    void renumber(int from, int to) {
        OpenFile moved = get(from);
        if (from != to) {
            close(to);
            open.remove(from);
            open.put(to, moved);
        }
    }
}
