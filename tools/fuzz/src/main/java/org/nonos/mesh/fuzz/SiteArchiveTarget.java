package org.nonos.mesh.fuzz;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.LocalHeaders;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Covers a capsule's ZIP archive, which the gateway and the command line read outside the sandbox. */
final class SiteArchiveTarget {

    private static final int MAX_READ_BYTES = 4_096;
    private static final String PATH = "a/" + ZipEntry.DEFLATED;

    private SiteArchiveTarget() {}

    static List<Target<?>> all() {
        byte[][] seeds = {sample(Zip64Mode.Never), sample(Zip64Mode.Always)};
        return List.of(
                Target.<ZipIndex>of(
                                "site-archive",
                                2_048,
                                bytes -> ZipIndex.read(
                                        ArchiveBytes.of(bytes), Bytes32.ZERO, ZipLimits.unpacking(bytes.length)),
                                "ZipMember.refused")
                        .holding((_, _, answer) -> answer.asOptional().ifPresent(SiteArchiveTarget::check))
                        .within(Bound.TEXT)
                        .seededWith(seeds),
                Target.<Optional<ZipMember>>of(
                                "archive-file",
                                2_048,
                                bytes -> ZipIndex.findFile(ArchiveBytes.of(bytes), PATH),
                                "ZipIndex.findFile")
                        .holding((_, bytes, answer) -> answer.asOptional()
                                .flatMap(found -> found)
                                .ifPresent(member -> read(ArchiveBytes.of(bytes), member)))
                        .within(Bound.TEXT)
                        .seededWith(seeds));
    }

    private static void check(ZipIndex zip) {
        if (LocalHeaders.agreeWith(zip) && zip.size() > 0 && !ZipIndex.isZip(zip.archive())) {
            throw new Finding("the local headers agree, but the archive begins with something else");
        }
        zip.members().forEach(member -> {
            Optional<ZipMember> itself = Optional.of(member);
            if (!member.isFolder()
                    && !(zip.at(member.path()).equals(itself)
                            && zip.find(member.name()).equals(itself))) {
                throw new Finding("a file is listed, but not found");
            }
            String wrapped = "/" + member.path() + (member.isFolder() ? "" : "/");
            if (Stream.of("//", "/./", "/../").anyMatch(wrapped::contains)) {
                throw new Finding("a path has an empty part or a dot");
            }
            read(zip.archive(), member);
        });
    }

    private static void read(ArchiveBytes archive, ZipMember member) {
        long length = Math.min(member.bytes(), MAX_READ_BYTES);
        try (InputStream range = member.open(archive, 0, length);
                InputStream whole = member.openChecked(archive)) {
            if (range.readAllBytes().length > length) {
                throw new Finding("a member gives more than was asked");
            }
            if (whole.transferTo(OutputStream.nullOutputStream()) != member.bytes()) {
                throw new Finding("a checked member has another size than the directory states");
            }
        } catch (IOException damaged) {
            // The reader is told so.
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
