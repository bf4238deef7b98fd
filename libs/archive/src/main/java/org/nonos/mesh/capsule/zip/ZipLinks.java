package org.nonos.mesh.capsule.zip;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipException;

/**
 * An archive can hold a symbolic link in two forms. A <em>marked copy</em> is an ordinary file or folder with an extra field that names
 * the link's target, so a reader that ignores the field gets the copy. A <em>stored link</em> has a link's mode and holds only its
 * target, as {@code zip -y} writes it. {@code docs/spec/capsules.md} has the rules.
 */
public final class ZipLinks {

    /** This is the id of the extra field that marks a copy. */
    public static final int MARKER_FIELD = 0x6c6d;

    /**
     * A published folder with stored links begins with these entries. Release 0.4.0 would serve or run it without its links, but it
     * refuses any archive that has a name twice. Other tools ignore the entries.
     */
    public static final List<String> GUARD = List.of("./", "./");

    private static final int MAX_TARGET_BYTES = 4_095;

    private ZipLinks() {}

    /** Returns the marker's text among the extra fields that remain in the buffer, or an empty string. */
    static String marker(ByteBuffer extra) {
        return ExtraFields.find(extra, MARKER_FIELD)
                .map(it -> UTF_8.decode(it).toString())
                .orElse("");
    }

    /** Returns whether the archive is a published folder whose links have no copies. */
    public static boolean isGuarded(ZipIndex zip) {
        return zip.members().limit(GUARD.size()).map(ZipMember::name).toList().equals(GUARD)
                && zip.members().anyMatch(ZipMember::link);
    }

    /** Returns whether a link may have this target, which must be UTF-8 of 1 to 4,095 bytes without a zero. */
    public static boolean isTarget(String target) {
        return !target.isEmpty()
                && target.getBytes(UTF_8).length <= MAX_TARGET_BYTES
                && target.chars().noneMatch(it -> it == 0 || it == 0xfffd);
    }

    /**
     * Returns the target of a stored link or a marked copy.
     *
     * @throws ZipException if no link can have that target
     */
    public static String target(ZipMember member, ArchiveBytes archive) throws IOException {
        String target = member.link() ? "" : member.copyOf();
        if (member.link() && !member.isFolder() && member.storedBytes() <= 2 * MAX_TARGET_BYTES) {
            try (InputStream in = member.openChecked(archive)) {
                target = new String(in.readNBytes(MAX_TARGET_BYTES + 1), UTF_8);
            }
        }
        if (!isTarget(target)) {
            throw new ZipException(member.describe("is a symbolic link without a valid target"));
        }
        return target;
    }

    /** Returns the path to which stored links lead this one, or nothing if they are damaged, loop or leave the archive. */
    public static Optional<String> resolve(ZipIndex zip, String path) throws IOException {
        if (ZipNames.leadsOutside(path) || !ZipNames.path(path).equals(path)) {
            return Optional.empty();
        }
        LinkPaths.Tree tree = at -> {
            Optional<ZipMember> link = zip.at(at).filter(ZipMember::link);
            return link.isEmpty() ? Optional.empty() : Optional.of(target(link.get(), zip.archive()));
        };
        try {
            // An archive need not list its folders.
            return LinkPaths.resolve(path, tree, _ -> true);
        } catch (ZipException damaged) {
            return Optional.empty();
        }
    }

    /** Returns the file or the listed folder that a path leads to. The result is never a link. */
    public static Optional<ZipMember> follow(ZipIndex zip, String path) throws IOException {
        Optional<ZipMember> direct = fileOrFolder(zip, path);
        return direct.isPresent() ? direct : resolve(zip, path).flatMap(it -> fileOrFolder(zip, it));
    }

    private static Optional<ZipMember> fileOrFolder(ZipIndex zip, String path) {
        return zip.at(path).or(() -> zip.at(path + "/")).filter(it -> !it.link());
    }
}
