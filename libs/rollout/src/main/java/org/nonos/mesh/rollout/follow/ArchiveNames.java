package org.nonos.mesh.rollout.follow;

import java.util.regex.Pattern;

/** Recognises kinds of archives by their names. */
public final class ArchiveNames {
    /** A capsule whose name has this ending is a folder, which followers unpack. */
    public static final String FOLDER_ENDING = ".folder.zip";

    private static final Pattern OPAQUE = Pattern.compile("(?is).*\\.(tar(\\.\\w{1,4})?|tgz|tbz2?|txz|tzst|7z|rar)");

    /** These formats are ZIP files inside, but programs open them as they are. */
    private static final Pattern USED_AS_A_FILE = Pattern.compile(
            "(?is).*\\.(jar|war|ear|aar|apk|aab|ipa|whl|egg|pyz|pex|conda|nupkg|vsix|xpi|appx|msix|epub|cbz|kmz|3mf|npz"
                    + "|pt|pth|keras|(doc|xls|ppt)[xm]|od[tspg])");

    private ArchiveNames() {}

    /** Returns whether a capsule is named like a ZIP file that must not be unpacked, such as a JAR file or a Python wheel. */
    public static boolean isUsedAsAFile(String capsuleName) {
        return USED_AS_A_FILE.matcher(capsuleName).matches();
    }

    /** Returns whether a capsule is named like a tar, 7z or RAR archive, which neither a publisher's guards nor a follower can look into. */
    public static boolean isOpaque(String capsuleName) {
        return OPAQUE.matcher(capsuleName).matches();
    }
}
