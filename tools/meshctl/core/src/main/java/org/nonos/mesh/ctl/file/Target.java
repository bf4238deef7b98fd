package org.nonos.mesh.ctl.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.zip.ZipException;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.install.FreeSpace;
import org.nonos.mesh.install.ScratchFolder;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.file.UnixGroups;
import org.nonos.mesh.platform.file.UnixModes;

/**
 * Where fetched bytes go. A file has its name only when it is whole: the bytes are written beside it, and what stood
 * there before stays until then. Standard output, pipes and devices take them as they come.
 */
public final class Target {

    private static final Path STANDARD_OUTPUT = Path.of("-");
    private static final int BUFFER_BYTES = 256 * 1024;

    private final Path path;

    private Target(Path path) {
        this.path = path;
    }

    /** @throws CtlFailure when no file can be written there, so that nothing is fetched in vain */
    public static Target of(Path path) {
        Target target = new Target(path);
        if (!target.isStream()) {
            target.check();
        }
        return target;
    }

    private void check() {
        Path folder = path.toAbsolutePath().getParent();
        if (Files.isDirectory(path) || folder == null) {
            throw new CtlFailure(ExitCode.FAILED, path.toAbsolutePath() + " is a folder; name a file in it");
        }
        if (!Files.isDirectory(folder)) {
            throw new CtlFailure(ExitCode.FAILED, "cannot write " + path + ": there is no folder " + folder);
        }
        if (!Files.isWritable(folder)) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "cannot write " + path + ": you do not have permission to write in the folder " + folder);
        }
    }

    /** A symbolic link may lead to another disk, so the disk of its target counts. */
    public void requireSpace(long bytes) {
        if (!isStream()) {
            FreeSpace.require(Files.isSymbolicLink(path) ? path : folderOf(path), bytes);
        }
    }

    public boolean isStandardOutput() {
        return path.equals(STANDARD_OUTPUT) || path.equals(SystemPaths.STANDARD_OUTPUT);
    }

    /** Whether the path is standard output, a pipe or a device. */
    public static boolean isStream(Path path) {
        return !Files.isDirectory(path) && new Target(path).isStream();
    }

    /** An open file of this process counts as one: its name leads to whatever the shell has opened. */
    public boolean isStream() {
        return isStandardOutput()
                || SystemPaths.isDevice(path)
                || Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
    }

    /** @param progress is told how many bytes have been written */
    public void save(Download download, LongConsumer progress) {
        save(download.stream(), progress);
    }

    public void save(InputStream download, LongConsumer progress) {
        try {
            if (isStandardOutput()) {
                copy(download, new CheckedOutput(System.out), progress);
            } else if (isStream()) {
                try (OutputStream out =
                        Files.newOutputStream(path, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
                    copy(download, out, progress);
                }
            } else {
                replace(download, progress);
            }
        } catch (IOException e) {
            throw failure(e);
        } catch (CtlFailure e) {
            throw withFate(e);
        }
    }

    /** Unpacked, unless a stream or a ZIP file is wanted. */
    public void saveFolder(Download download, boolean outsideLinks, LongConsumer progress) {
        if (isStream() || path.toString().endsWith(".zip")) {
            save(download, progress);
            return;
        }
        try (ScratchFolder scratch = ScratchFolder.in(folderOf(path))) {
            Path packed = scratch.file("packed");
            write(download.stream(), packed, progress);
            Archive.unpack(packed, path, false, outsideLinks, progress);
        } catch (ZipException e) {
            throw withFate(UnpackNotes.failure(e));
        } catch (IOException e) {
            throw failure(e);
        } catch (CtlFailure e) {
            throw withFate(e);
        }
    }

    private static Path folderOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    /** The folder was there at the start, so whatever is missing now was taken away. */
    private CtlFailure failure(IOException e) {
        if (isStream() || !(e instanceof NoSuchFileException) && Files.isDirectory(folderOf(path))) {
            return FileTrouble.writing(path, e);
        }
        return new CtlFailure(
                ExitCode.FAILED,
                "cannot write " + path + ": the folder " + folderOf(path)
                        + " was deleted, moved or emptied meanwhile; run the command again with a folder that exists");
    }

    private CtlFailure withFate(CtlFailure e) {
        return isStream()
                ? e
                : new CtlFailure(
                        e.exitCode(),
                        String.valueOf(e.getMessage()).replaceFirst("\\.$", "") + "; " + path
                                + (Files.exists(path) ? " is unchanged" : " was not written"));
    }

    private void replace(InputStream download, LongConsumer progress) throws IOException {
        Path whole = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
        try (ScratchFolder scratch = ScratchFolder.in(folderOf(whole))) {
            Path part = scratch.file("part");
            write(download, part, progress);
            if (Files.exists(whole)) {
                UnixGroups.copy(whole, part);
                UnixModes.set(part, UnixModes.of(whole));
            }
            DurableFiles.rename(part, whole);
        }
    }

    private static void write(InputStream download, Path part, LongConsumer progress) throws IOException {
        try (FileChannel file = FileChannel.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            copy(download, Channels.newOutputStream(file), progress);
            DurableFiles.sync(file);
        }
    }

    private static void copy(InputStream download, OutputStream out, LongConsumer progress) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long done = 0;
        for (int got = download.read(buffer); got >= 0; got = download.read(buffer)) {
            out.write(buffer, 0, got);
            done += got;
            progress.accept(done);
        }
        out.flush();
    }

    /** Standard output keeps its troubles to itself unless it is asked. */
    private static final class CheckedOutput extends OutputStream {

        private final PrintStream out;

        CheckedOutput(PrintStream out) {
            this.out = out;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            if (out.checkError()) {
                throw new IOException("the program that was reading it has exited, or the disk is full");
            }
        }
    }
}
