package org.nonos.mesh.tests.zip;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.nonos.mesh.capsule.runner.TestPackages;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.ctl.get.ZippedFile;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The product's ways to get a file out of a ZIP. */
enum ZipReader {
    /** Serving a site. */
    SITE,
    /** Running a program. */
    RUN,
    /** {@code mesh get CAPSULE/path}. */
    GET_FILE,
    /** Unpacking a published folder or a backup. */
    UNPACK;

    /** A refusal is an {@link IOException} or a {@link CtlFailure}. */
    byte[] read(byte[] zip, String name, Path scratch) throws IOException {
        Path out = scratch.resolve("out");
        return switch (this) {
            case SITE -> serve(ArchiveBytes.of(zip), name);
            case RUN -> TestPackages.files(zip).get(name);
            case GET_FILE -> {
                try (ZippedFile file = new ZippedFile(new SeekableInMemoryByteChannel(zip), name, _ -> {})) {
                    file.save(Target.of(out), _ -> {});
                }
                yield Files.readAllBytes(out);
            }
            case UNPACK -> {
                Archive.unpack(Files.write(scratch.resolve("in.zip"), zip), out, false, _ -> {});
                yield Files.readAllBytes(out.resolve(name));
            }
        };
    }

    private static byte[] serve(ArchiveBytes zip, String name) throws IOException {
        ZipMember member = ZipIndex.read(zip, Bytes32.ZERO)
                .asOptional()
                .flatMap(index -> index.find(name))
                .orElseThrow(() -> new NoSuchFileException(name));
        try (InputStream in = member.open(zip, 0, member.bytes())) {
            return in.readAllBytes();
        }
    }
}
