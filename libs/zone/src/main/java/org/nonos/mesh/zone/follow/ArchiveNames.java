package org.nonos.mesh.zone.follow;

import java.util.regex.Pattern;

/** Recognises the archives that neither a publisher's guards nor a follower can look into. */
public final class ArchiveNames {
    private static final Pattern OPAQUE = Pattern.compile("(?is).*\\.(tar(\\.\\w{1,4})?|tgz|tbz2?|txz|tzst|7z|rar)");

    private ArchiveNames() {}

    /** Returns whether a capsule is named like a tar, 7z or RAR archive. */
    public static boolean isOpaque(String capsuleName) {
        return OPAQUE.matcher(capsuleName).matches();
    }
}
