package org.nonos.mesh.install;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.protocol.text.ByteSizes;
import org.nonos.mesh.rollout.follow.ArchiveNames;

/**
 * Turns a capsule into files. A ZIP file is unpacked unless programs use it as it is, and any other capsule becomes one file.
 *
 * @param outsideLinks whether the operator allows symbolic links that lead to nothing within the capsule
 */
public record CapsuleContent(String name, ArchiveBytes bytes, boolean outsideLinks) implements VersionSource {

    private static final int PIECE_BYTES = 64 * 1024;

    public CapsuleContent(String name, ArchiveBytes bytes) {
        this(name, bytes, false);
    }

    @Override
    public Optional<List<EntryJson>> entries() {
        return Optional.empty();
    }

    @Override
    public void download(Part part, Staging staging) throws IOException {
        staging.discard();
        write(staging);
        makeReadable(staging.content());
        for (String written : staging.names()) {
            if (!staging.isOwnerOnly(written)) {
                makeReadable(staging.content().resolve(written));
            }
        }
    }

    @Override
    public byte[] digests() {
        return FileDigests.encode(bytes);
    }

    private void write(Staging staging) throws IOException {

        if (!ArchiveNames.isUsedAsAFile(name)
                && (name.toLowerCase(Locale.ROOT).endsWith(".zip") || ZipIndex.isZip(bytes))) {
            Unpacking unpacking = Unpacking.plan(bytes, true, outsideLinks, () -> true);
            requireRoom(staging, unpacking.diskBytes());
            if (!staging.unpack(unpacking, _ -> {}).substitutes().isEmpty()) {
                throw new IOException("its file system cannot hold all names of the version's files");
            }
            return;
        }
        requireRoom(staging, bytes.length());
        String plain = name.replaceAll("[/\\\\\\p{C}]", "_").replaceFirst("^\\.{0,2}$", "capsule");
        try (OutputStream out = Files.newOutputStream(
                staging.createContent().resolve(new NameMapping(staging.rules(), _ -> {}).next(plain)))) {
            byte[] piece = new byte[PIECE_BYTES];
            for (long at = 0; at < bytes.length(); at += PIECE_BYTES) {
                int count = (int) Math.min(PIECE_BYTES, bytes.length() - at);
                bytes.read(at, piece, 0, count);
                out.write(piece, 0, count);
            }
        }
    }

    private static void requireRoom(Staging staging, long bytes) throws IOException {
        try {
            staging.requireSpace(bytes);
        } catch (InstallFailure _) {
            throw new InstallFailure("the version needs " + ByteSizes.formatRounded(bytes) + ", and only "
                    + ByteSizes.formatRounded(staging.resolve("").toFile().getUsableSpace())
                    + " are free; the volume must have room for two versions");
        }
    }

    /** The reading program runs as another user, so the node's umask must not apply. */
    static void makeReadable(Path path) throws IOException {
        if (!Files.isSymbolicLink(path) && (UnixModes.of(path) & 0044) != 0044) {
            UnixModes.set(path, (UnixModes.of(path) & 0100) == 0 ? 0644 : 0755);
        }
    }
}
