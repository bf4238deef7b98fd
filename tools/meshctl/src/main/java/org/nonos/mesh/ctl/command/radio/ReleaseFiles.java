package org.nonos.mesh.ctl.command.radio;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.rollout.ReleaseFileApi;
import org.nonos.mesh.admin.rollout.ReleaseFileJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.rollout.file.FileHeader;

/** Moves release files between the node and the disk, a part at a time. */
final class ReleaseFiles {

    /** A node may read a file of many gigabytes from a slow memory card. */
    private static final Duration RECEIVE_TIMEOUT = Duration.ofDays(1);

    private static final int BUFFER_BYTES = 1 << 20;

    private ReleaseFiles() {}

    /** The file gets its name only when all of it is on the disk, so a card that is pulled too early keeps its earlier file. */
    static FileHeader write(NodeClient client, String what, Path to) {
        Path part = to.resolveSibling(to.getFileName() + ".part");
        try (Download download = client.download(ReleaseFileApi.write(what));
                ProgressBar bar = ProgressBar.logging(Terminal.isInteractive(), "writing")) {
            bar.expect(download.length());
            if (Files.exists(to) && !Files.isRegularFile(to)) {
                // A pipe or a device must not be replaced.
                try (OutputStream out = Files.newOutputStream(to)) {
                    return copy(download, out, bar);
                }
            }
            try {
                FileHeader header;
                try (OutputStream out = Files.newOutputStream(part)) {
                    header = copy(download, out, bar);
                }
                DurableFiles.sync(part);
                DurableFiles.commit(part, to);
                return header;
            } finally {
                Files.deleteIfExists(part);
            }
        } catch (IOException e) {
            throw FileTrouble.writing(to, e);
        }
    }

    private static FileHeader copy(Download download, OutputStream out, ProgressBar bar) throws IOException {
        InputStream in = new Counting(download.stream(), bar);
        byte[] header = in.readNBytes(FileHeader.BYTES);
        out.write(header);
        BufferedOutputStream buffered = new BufferedOutputStream(out, BUFFER_BYTES);
        in.transferTo(buffered);
        buffered.flush();
        return FileHeader.decode(header)
                .asOptional()
                .orElseThrow(() -> new CtlFailure(
                        ExitCode.FAILED,
                        "the node has written a format that this command does not know; upgrade the command"));
    }

    static String readersOf(FileHeader header) {
        return switch (header.audience()) {
            case EVERYBODY -> "anybody who gets the file can read it";
            case MEMBERS -> "it is encrypted for the members of this mesh";
            case LINK_HOLDERS -> "it is encrypted for those who have the zone's link";
        };
    }

    /** Returns whether a release file follows, and leaves the stream where it is. */
    static boolean begins(BufferedInputStream in) throws IOException {
        in.mark(FileHeader.MAGIC_BYTES);
        byte[] start = in.readNBytes(FileHeader.MAGIC_BYTES);
        in.reset();
        return FileHeader.begins(start);
    }

    /** @param length is -1 for a pipe */
    static Answer<ReleaseFileJson> receive(NodeClient client, InputStream in, long length, @Nullable Boolean listed)
            throws IOException {
        try (ProgressBar bar = ProgressBar.logging(Terminal.isInteractive(), "reading")) {
            bar.expect(length);
            Counting counted = new Counting(in, bar);
            BodyPublisher body = BodyPublishers.ofInputStream(() -> counted);
            try {
                return client.exchange(
                        ReleaseFileApi.receive(length > 0 ? BodyPublishers.fromPublisher(body, length) : body, listed)
                                .timeout(RECEIVE_TIMEOUT));
            } catch (CtlFailure e) {
                // The client would blame the node for a card that cannot be read.
                if (counted.failure != null) {
                    throw counted.failure;
                }
                throw e;
            }
        }
    }

    static void print(ReleaseFileJson file) {
        String capsule = "capsule " + file.capsuleId().substring(0, 8) + " (" + file.name() + " " + file.version()
                + ", " + Sizes.bytes(file.length()) + ")";
        if (file.label() == null) {
            System.out.println("received " + capsule);
            return;
        }
        System.out.println((file.repeated() ? "this node already had" : "received") + " the label " + file.label()
                + ": " + capsule + (file.hasApprovals() ? ", with approvals" : ""));
        System.out.println(
                file.follows().isEmpty()
                        ? "no follow of this label runs on this node"
                        : "the follows of this node check it now; mesh capsule ps shows the result");
        System.out.println(
                file.listed()
                        ? "this node offers the release to its neighbours"
                        : "this node does not offer the release to its neighbours, because that would show that it has the"
                                + " release; give --listed to do so");
    }

    /** Shows how much has been read, and remembers why reading has failed. */
    private static final class Counting extends FilterInputStream {

        private final ProgressBar bar;
        private long bytes;
        private volatile @Nullable IOException failure;

        Counting(InputStream in, ProgressBar bar) {
            super(in);
            this.bar = bar;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
                int count = super.read(buffer, offset, length);
                bytes += Math.max(0, count);
                bar.accept(bytes);
                return count;
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }
}
