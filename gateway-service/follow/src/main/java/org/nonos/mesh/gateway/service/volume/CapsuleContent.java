package org.nonos.mesh.gateway.service.volume;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.NameRules;
import org.nonos.mesh.unpack.Unpacking;
import org.nonos.mesh.zone.follow.ArchiveNames;

/** Turns a capsule into files. A ZIP file is unpacked unless programs use it as it is, and any other capsule becomes one file. */
record CapsuleContent(String name, ArchiveBytes bytes) {

    private static final int PIECE_BYTES = 64 * 1024;

    /** Makes room for a version, or throws. */
    @FunctionalInterface
    interface Room {
        void require(long bytes) throws IOException;
    }

    /** Fills a folder that does not exist yet. */
    void writeInto(Path folder, NameRules rules, Room room) throws IOException {
        if (!ArchiveNames.isUsedAsAFile(name)
                && (name.toLowerCase(Locale.ROOT).endsWith(".zip") || ZipIndex.isZip(bytes))) {
            Unpacking unpacking = Unpacking.plan(bytes, true);
            room.require(unpacking.diskBytes());
            if (!unpacking
                    .writeInto(folder, rules, false, _ -> {})
                    .substitutes()
                    .isEmpty()) {
                throw new IOException("its file system cannot hold all names of the version's files");
            }
            return;
        }
        room.require(bytes.length());
        String plain = name.replaceAll("[/\\\\\\p{C}]", "_").replaceFirst("^\\.{0,2}$", "capsule");
        try (OutputStream out = Files.newOutputStream(
                Files.createDirectory(folder).resolve(new NameMapping(rules, _ -> {}).next(plain)))) {
            byte[] piece = new byte[PIECE_BYTES];
            for (long at = 0; at < bytes.length(); at += PIECE_BYTES) {
                int count = (int) Math.min(PIECE_BYTES, bytes.length() - at);
                bytes.read(at, piece, 0, count);
                out.write(piece, 0, count);
            }
        }
    }
}
