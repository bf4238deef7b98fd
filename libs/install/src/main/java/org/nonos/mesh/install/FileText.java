package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.SystemPermissions;
import org.nonos.mesh.platform.name.Substitute;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.TypedText;

/** Describes files and their failures for a terminal or a log. */
public final class FileText {

    private FileText() {}

    /** Makes a text that another node has written fit for a terminal. */
    public static String plain(CharSequence text) {
        return TypedText.LAYOUT.matcher(text).replaceAll("?").strip();
    }

    static String files(int count) {
        return String.format(Locale.ROOT, "%,d %s", count, Plurals.form(count, "file", "files"));
    }

    public static void noteSubstitute(Substitute it) {
        InstallNotes.add(plain("note: \"" + it.path() + "\" is saved as \"" + it.localPath() + "\"; on this disk "
                + it.reason().text()));
    }

    /** For trouble with a file that only the exception knows. */
    public static String sentence(IOException e) {
        String file = e instanceof FileSystemException named ? named.getFile() : null;
        return file == null ? why(e) : file + ": " + why(e);
    }

    /** Returns the cause of a failure without the name of its file. */
    public static String why(IOException e) {
        return switch (e) {
            case NoSuchFileException missing -> "there is no such file or folder";
            case AccessDeniedException denied -> "permission is denied";
            case FileAlreadyExistsException there -> "it already exists";
            case NotDirectoryException file -> "it is not a folder";
            case DirectoryNotEmptyException full -> "it is a folder that is not empty";
            case FileSystemException other -> words(other.getReason());
            default -> words(e.getMessage());
        };
    }

    /** The operating system's own words, where they say less than they could. */
    private static String words(@Nullable String reason) {
        String said = reason == null ? "" : reason.strip();
        return switch (said.toLowerCase(Locale.ROOT)) {
            case "" -> "the system gives no reason";
            case "is a directory" -> "it is a folder";
            case "not a directory" -> "a part of its path is not a folder";
            case "permission denied" -> "permission is denied";
            case "operation not permitted" -> "permission is denied" + SystemPermissions.fileHint();
            case "no space left on device" -> "the disk is full";
            case "disk quota exceeded" -> "this user's disk quota is used up";
            case "read-only file system" -> "the file system is read-only";
            case "file name too long" -> "the name is longer than the file system allows";
            case "broken pipe" -> "the program that was reading it has exited";
            default -> said;
        };
    }
}
