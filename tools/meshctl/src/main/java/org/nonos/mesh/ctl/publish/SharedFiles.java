package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.ScratchFolder;

/** A file, a folder or a pipe's content that has passed the checks of a publication, and can be shared. */
public final class SharedFiles implements AutoCloseable {

    private final List<Path> paths;
    private final ScannedFolder content;
    private final @Nullable ScratchFolder spool;

    private SharedFiles(List<Path> paths, ScannedFolder content, @Nullable ScratchFolder spool) {
        this.paths = paths;
        this.content = content;
        this.spool = spool;
    }

    /**
     * @param paths one folder, or several files and folders that become one
     * @throws CtlFailure when a check fails; see {@link FolderSelection#of}
     */
    public static SharedFiles ofFolder(
            List<Path> paths, List<String> excludes, boolean includeSecrets, Source.Checks checks) throws IOException {
        FolderSelection selection = paths.size() == 1
                ? FolderSelection.of(paths.getFirst(), excludes, includeSecrets)
                : FolderSelection.ofSeveral(paths, excludes, includeSecrets);
        checks.room()
                .accept(selection.files.values().stream()
                        .mapToLong(FileVersion::bytes)
                        .sum());
        return new SharedFiles(paths, ScannedFolder.scan(selection, checks.known(), checks.progress()), null);
    }

    /** A tar header needs the size first, so a pipe or a file of the kernel is copied to a temporary file. */
    public static SharedFiles ofFile(Path path, Source.Checks checks) throws IOException {
        if (!Source.isDescriptor(path) && ScannedStream.isStored(path)) {
            return new SharedFiles(List.of(path), scan(path, path, checks), null);
        }
        ScratchFolder spool = ScratchFolder.temporary();
        try (InputStream in = ScannedStream.open(path, checks.known())) {
            Path copy = spool.file("content");
            Files.copy(in, copy);
            return new SharedFiles(List.of(path), scan(path, copy, checks), spool);
        } catch (IOException | CtlFailure e) {
            spool.close();
            throw e;
        }
    }

    private static ScannedFolder scan(Path named, Path stored, Source.Checks checks) throws IOException {
        String name = Source.isDescriptor(named) ? "stdin" : String.valueOf(named.getFileName());
        FolderSelection.refuseOdd(name, named, Files.readAttributes(stored, BasicFileAttributes.class));
        FileVersion version = FileVersion.of(stored);
        checks.room().accept(version.bytes());
        ScannedFile file = ScannedFile.scan(version, checks.known(), checks.progress());
        NodeSecrets.refuse(named, file.nodeSecret());
        return new ScannedFolder(new TreeMap<>(Map.of(name, file)), new TreeSet<>(), new TreeMap<>());
    }

    /** The checks word their refusals for a publication. */
    public static CtlFailure reworded(CtlFailure failure) {
        return new CtlFailure(
                failure.exitCode(),
                String.valueOf(failure.getMessage())
                        .replaceAll("(?<=so nothing was |which is never |relative to the )published", "shared"));
    }

    /** Says what its pages will not be allowed to load. */
    public void warnOfOutsideResources(PrintStream out) throws IOException {
        OutsideResources.warn(content, out);
    }

    public Preview preview(String name) {
        SortedMap<String, Long> files = new TreeMap<>();
        content.files()
                .forEach((file, scanned) -> files.put(file, scanned.version().bytes()));
        return new Preview(
                name, files.values().stream().mapToLong(Long::longValue).sum(), files, content.omitted());
    }

    /** @param progress is told how many bytes of the files have been sent */
    public Answer<ZoneJson> share(NodeClient client, ShareOptions options, LongConsumer progress) {
        try (Source source = new Source(paths.getFirst(), new FolderTar(content, progress), -1, content)) {
            return source.upload(client, body -> ZoneApi.share(body, options, title()), _ -> {});
        }
    }

    /** The node sees all names but that of a folder that is shared alone. */
    private String title() {
        return paths.size() == 1 && Files.isDirectory(paths.getFirst())
                ? FolderSelection.nameOf(paths.getFirst()) + "/"
                : "";
    }

    @Override
    public void close() throws IOException {
        if (spool != null) {
            spool.close();
        }
    }
}
