package org.nonos.mesh.ctl.get;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.ZipException;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.capsule.zip.ZipNames;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.unpack.BufferedArchive;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads one file of a ZIP capsule. The node fetches only the directory at the capsule's end, and that file. */
public final class ZippedFile {

    /** An estimate; a longer header costs another request. */
    private static final int LOCAL_HEADER_BYTES = 1_024;

    private static final ZipLimits LINK_SEARCH =
            new ZipLimits(ZipIndex.MAX_MEMBERS, Long.MAX_VALUE, Long.MAX_VALUE, true);

    private final BufferedArchive archive;
    private final ZipMember member;

    /** @throws CtlFailure if the capsule has no such file, or the file cannot be read */
    public ZippedFile(NodeClient client, CapsuleJson capsule, String path) throws IOException {
        archive = CapsuleArchives.remote(client, capsule);
        member = switch (ZipIndex.findFile(archive, path)) {
            case Decoded.Ok<Optional<ZipMember>>(Optional<ZipMember> found) -> requireFile(found, path);
            case Decoded.Refused<Optional<ZipMember>>(String code, String detail) ->
                throw code.equals(ZipIndex.NOT_ZIP)
                        ? new CtlFailure(
                                ExitCode.FAILED,
                                "the capsule is not a ZIP archive, so it has no paths; leave the path out to get the whole capsule")
                        : unreadable(detail);
        };
        archive.readAheadTo(member.headerAt() + LOCAL_HEADER_BYTES + member.storedBytes());
    }

    /** Follows stored links within the archive, which needs an index of all of it. */
    private Optional<ZipMember> behindLinks(String path) throws IOException {
        Optional<ZipIndex> zip =
                ZipIndex.read(archive, Unpacking.randomSalt(), LINK_SEARCH).asOptional();
        archive.readAheadTo(0);
        return zip.isEmpty() ? Optional.empty() : ZipLinks.follow(zip.get(), ZipNames.path(path));
    }

    private ZipMember requireFile(Optional<ZipMember> found, String path) throws IOException {
        Optional<ZipMember> file = found.filter(it -> !it.link()).isPresent() ? found : behindLinks(path);
        return file.filter(it -> !it.isFolder())
                .orElseThrow(() -> new CtlFailure(
                        ExitCode.NOT_FOUND,
                        "the capsule has no file " + PeerText.plain(path)
                                + (found.isPresent() ? ", only a symbolic link that leads to none of its files" : "")
                                + "; name one file in it, or get the whole capsule"));
    }

    private static CtlFailure unreadable(String clause) {
        return new CtlFailure(
                ExitCode.FAILED,
                "that path cannot be read from the capsule, because " + clause
                        + "; tell its publisher, or get the whole capsule");
    }

    public long bytes() {
        return member.bytes();
    }

    public boolean isExecutable() {
        return member.executable();
    }

    /** Writes no more than {@link #bytes}, whatever the entry inflates to. */
    public void save(Target target, LongConsumer progress) throws IOException {
        try (InputStream in = new BlamingArchive(member.openChecked(archive))) {
            target.save(in, progress);
        } catch (ZipException e) {
            throw unreadable(String.valueOf(e.getMessage()));
        }
    }

    /** Reports damage as the capsule's fault, because {@link Target} takes an {@link IOException} for a fault of the disk. */
    private static final class BlamingArchive extends FilterInputStream {

        BlamingArchive(InputStream content) {
            super(content);
        }

        @Override
        public int read(byte[] target, int offset, int wanted) throws IOException {
            try {
                return super.read(target, offset, wanted);
            } catch (ZipException e) {
                throw unreadable(String.valueOf(e.getMessage()));
            }
        }
    }
}
