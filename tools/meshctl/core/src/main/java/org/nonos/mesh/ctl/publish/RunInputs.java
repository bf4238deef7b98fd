package org.nonos.mesh.ctl.publish;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.protocol.secret.KnownSecrets;

/** Reads the standard input and the input files of a run. */
public final class RunInputs {
    private static final int MAX_BYTES = 16 << 20;

    private final Optional<KnownSecrets> secrets;

    /** @param secrets present if a receipt will publish the inputs */
    public RunInputs(Optional<KnownSecrets> secrets) {
        this.secrets = secrets;
    }

    /** @throws CtlFailure if it cannot be read, is too long, or holds a secret */
    public byte[] read(Path file) {
        try (DatabaseCheck database = new DatabaseCheck();
                InputStream in = open(file, database)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CtlFailure(ExitCode.FAILED, file + " is too long: a run's input has at most 16 MiB");
            }
            return bytes;
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    private InputStream open(Path file, DatabaseCheck database) throws IOException {
        if (secrets.isPresent()) {
            return ScannedStream.open(file, secrets.get());
        }
        Optional<FileVersion> copy = database.copyIfInUse(file);
        if (copy.isPresent()) {
            return copy.get().open();
        }
        return file.equals(Source.STANDARD_INPUT) ? System.in : Files.newInputStream(file);
    }

    /** The tar archive that a node takes. Of a folder, it has what a publication would have. */
    public byte[] archive(byte[] stdin, List<Path> paths) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Set<String> names = new HashSet<>();
        try (TarArchiveOutputStream tar = FolderTar.writer(bytes)) {
            add(tar, "stdin", stdin);
            for (Path path : paths) {
                String name = "in/" + path.toAbsolutePath().normalize().getFileName();
                if (!names.add(name)) {
                    throw new CtlFailure(
                            ExitCode.FAILED,
                            "two inputs would be /" + name + "; rename one, or pass a folder that holds both");
                }
                if (Files.isDirectory(path)) {
                    addFolder(tar, name + "/", path);
                } else {
                    add(tar, name, read(path));
                }
            }
        }
        requireWithinLimit(bytes.size());
        return bytes.toByteArray();
    }

    private void addFolder(TarArchiveOutputStream tar, String prefix, Path path) throws IOException {
        FolderSelection selection = FolderSelection.of(path, List.of(), false);
        try (var _ = selection.databases) {
            addSelection(tar, prefix, path, selection);
        }
    }

    private void addSelection(TarArchiveOutputStream tar, String prefix, Path path, FolderSelection selection)
            throws IOException {
        requireWithinLimit(
                selection.files.values().stream().mapToLong(FileVersion::bytes).sum());
        ScannedFolder folder = ScannedFolder.scan(selection, secrets.orElse(KnownSecrets.NONE), _ -> {});
        folder.omitted().keySet().stream()
                .filter(name -> folder.omitted().get(name) != Omission.JOURNAL)
                .forEach(name -> System.err.println(
                        "leaving out " + PeerText.plain(path.resolve(name).toString())));
        add(tar, prefix, new byte[0]);
        for (String name : folder.folders()) {
            add(tar, prefix + name + "/", new byte[0]);
        }
        for (Map.Entry<String, ScannedFile> file : folder.files().entrySet()) {
            try (InputStream in = file.getValue().open()) {
                add(tar, prefix + file.getKey(), in.readAllBytes());
            }
        }
    }

    private static void add(TarArchiveOutputStream tar, String name, byte[] content) throws IOException {
        requireWithinLimit(tar.getBytesWritten() + content.length);
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setModTime(0);
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    private static void requireWithinLimit(long bytes) {
        if (bytes > MAX_BYTES) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "a run's input and files have at most 16 MiB together; publish larger files in the program's folder");
        }
    }
}
