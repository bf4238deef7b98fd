package org.nonos.mesh.fuzz;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The ZIP archive of a site capsule, which the gateway reads outside the sandbox. */
final class SiteArchiveTarget {

    private static final int MAX_READ_BYTES = 4_096;

    private SiteArchiveTarget() {}

    static List<Target<?>> all() {
        return List.of(Target.<ZipIndex>of(
                        "site-archive",
                        2_048,
                        bytes -> ZipIndex.read(ArchiveBytes.of(bytes), Bytes32.ZERO),
                        "ZipMember.refused")
                .holding((_, _, answer) ->
                        answer.asOptional().ifPresent(zip -> zip.members().forEach(member -> check(zip, member))))
                .within(Bound.TEXT)
                .seededWith(sample(Zip64Mode.Never), sample(Zip64Mode.Always)));
    }

    private static void check(ZipIndex zip, ZipMember member) {
        if (!zip.find(member.name()).equals(Optional.of(member))) {
            throw new Finding("a member is listed, but not found");
        }
        long length = Math.min(member.bytes(), MAX_READ_BYTES);
        try (InputStream in = member.open(zip.archive(), 0, length)) {
            if (in.readAllBytes().length > length) {
                throw new Finding("a member gives more than was asked");
            }
        } catch (IOException damaged) {
            // The visitor is told so.
        }
    }

    static byte[] sample(Zip64Mode mode) {
        SeekableInMemoryByteChannel bytes = new SeekableInMemoryByteChannel();
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
            zip.setUseZip64(mode);
            for (int method : List.of(ZipEntry.STORED, ZipEntry.DEFLATED)) {
                ZipArchiveEntry entry = new ZipArchiveEntry("a/" + method);
                entry.setMethod(method);
                entry.setTime(1_700_000_000_000L);
                zip.putArchiveEntry(entry);
                zip.write(Samples.text("page ".repeat(8)));
                zip.closeArchiveEntry();
            }
            zip.finish();
            return Arrays.copyOf(bytes.array(), (int) bytes.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
