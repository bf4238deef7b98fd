package org.nonos.mesh.ctl.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.nonos.mesh.install.Databases;

/** Recognizes the lock, swap and state files that programs keep beside open documents. They are useless on another machine. */
public final class LockFiles {
    private static final Pattern NAME = Pattern.compile(String.join(
            "|",
            "\\.#.+|#.+#", // Emacs
            "(\\..+)?\\.sw[m-px]", // Vim
            "\\..+\\.kate-swp", // Kate
            "~\\$.+\\.(?i:do[ct]|xl[st]|p[op]t|pps|rtf|od[tsp])\\w?", // Microsoft Office
            "\\.~lock\\..+#", // LibreOffice
            "\\.goutputstream-\\w{6}", // GNOME
            ".+___jb_(tmp|old)___", // JetBrains
            "\\.(nfs|fuse_hidden)\\p{XDigit}{16,}", // deleted files that are still open
            "\\.DS_Store"));

    /** SQLite keeps its locks and an index in this file, and rebuilds it when it opens the database. */
    private static final String SHARED_MEMORY = "-shm";

    private LockFiles() {}

    public static boolean matches(Path path) {
        String name = String.valueOf(path.getFileName());
        boolean known = name.endsWith(SHARED_MEMORY)
                ? Databases.isDatabase(path.resolveSibling(name.substring(0, name.length() - SHARED_MEMORY.length())))
                : NAME.matcher(name).matches();
        return known && !Files.isDirectory(path);
    }
}
