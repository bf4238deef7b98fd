package org.nonos.mesh.ctl.publish;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.install.Databases;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Bytes to be published: a file's, a folder's, or what comes from a pipe or device until it ends. Content with a node's secret,
 * or from a file that changes meanwhile, never reaches its end, so no node publishes it.
 */
public final class Source implements AutoCloseable {

    /** The name that stands for standard input. */
    public static final Path STANDARD_INPUT = Path.of("-");

    private static final int HEAD_BYTES = 64 * 1024;

    private final InputStream in;
    /** -1 where only the end will tell. */
    private final long length;

    private final Path path;
    private final @Nullable ScannedFolder folder;
    private final PackedLinks links;
    private DatabaseCheck databases = new DatabaseCheck();
    private Optional<Bytes32> base = Optional.empty();
    private volatile @Nullable CtlFailure failure;

    /**
     * What precedes an upload.
     *
     * @param room is told the length of long content before it is read, and throws if that does not fit
     * @param progress is told how many bytes have been searched for secrets
     */
    public record Checks(KnownSecrets known, LongConsumer room, LongConsumer progress) {

        /** Without a node, and silent. */
        public static final Checks FORMATS_ONLY = new Checks(KnownSecrets.NONE, _ -> {}, _ -> {});
    }

    Source(Path path, InputStream in, long length, @Nullable ScannedFolder folder) {
        this(path, in, length, folder, PackedLinks.none());
    }

    private Source(Path path, InputStream in, long length, @Nullable ScannedFolder folder, PackedLinks links) {
        this.links = links;
        this.path = path;
        this.in = in;
        this.length = length;
        this.folder = folder;
    }

    /** @throws CtlFailure with one sentence when there is nothing to read, or a check fails */
    public static Source ofFile(Path file, Checks checks) {
        try {
            if (isDescriptor(file)
                    || !Files.isRegularFile(file)
                    || (Files.size(file) <= HEAD_BYTES && !Databases.isDatabase(file))) {
                return ofStream(file, ScannedStream.open(file, checks.known()));
            }
            DatabaseCheck database = new DatabaseCheck();
            return database.closingOnFailure(() -> ofStored(file, checks, database));
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }

    private static Source ofStored(Path file, Checks checks, DatabaseCheck database) throws IOException {
        FileVersion original = FileVersion.of(file);
        FileVersion version = database.copyIfInUse(file).orElse(original);
        checks.room().accept(version.bytes());
        ScannedFile scanned = ScannedFile.scan(version, checks.known(), checks.progress());
        NodeSecrets.refuse(file, scanned.nodeSecret());
        Source source = new Source(file, scanned.open(), version.bytes(), null);
        source.databases = database;
        return source;
    }

    /**
     * Waits for the first 64 KiB or the end, so that no node waits for a pipe whose writer has not begun. Short files come here
     * too, since the sizes that those of {@code /proc} and {@code /sys} show are no lengths.
     */
    private static Source ofStream(Path file, InputStream in) throws IOException {
        byte[] head = in.readNBytes(HEAD_BYTES);
        if (head.length == HEAD_BYTES) {
            return new Source(file, new SequenceInputStream(new ByteArrayInputStream(head), in), -1, null);
        }
        in.close();
        if (head.length == 0) {
            throw new CtlFailure(ExitCode.FAILED, file + " is empty; a capsule has at least one byte");
        }
        return new Source(file, new ByteArrayInputStream(head), head.length, null);
    }

    /** @throws CtlFailure when a check fails; see {@link FolderSelection#of} */
    public static Source ofFolder(Path path, PackingRules rules, Checks checks) throws IOException {
        return ofFolder(path, rules, checks, ReleaseCache.none());
    }

    /** Does the same, but the body may leave out the files that the cache knows, in which case the source has a {@link #base}. */
    public static Source ofFolder(Path path, PackingRules rules, Checks checks, ReleaseCache cache) throws IOException {
        return ofFolder(path, rules, checks, cache, FolderSelection.Use.CAPSULE);
    }

    /** Opens a folder that is only compared with a release. Nothing of it leaves, so neither its modes nor .gitignore matter. */
    public static Source ofCopy(Path path, PackingRules rules, Checks checks) throws IOException {
        return ofFolder(path, rules, checks, ReleaseCache.none(), FolderSelection.Use.LOCAL);
    }

    private static Source ofFolder(
            Path path, PackingRules rules, Checks checks, ReleaseCache cache, FolderSelection.Use use)
            throws IOException {
        FolderSelection selection = FolderSelection.of(path, rules, use, false);
        return selection.databases.closingOnFailure(() -> ofSelection(path, rules, checks, cache, selection));
    }

    private static Source ofSelection(
            Path path, PackingRules rules, Checks checks, ReleaseCache cache, FolderSelection selection)
            throws IOException {
        selection.warnOfUnmatchedExcludes(System.err);
        selection.warnOfNames();
        selection.noteBuilds(System.err);
        checks.room()
                .accept(FolderCapsule.length(
                        selection.folders, selection.files, FileVersion::bytes, PackedLinks.none()));
        cache.compare(selection.files, selection.databases::isInUse, rules);
        ScannedFolder folder = ScannedFolder.scanChanged(selection, cache, checks.known(), checks.progress());
        PackedLinks links = PackedLinks.of(path.toRealPath(), selection, folder);
        links.warn();
        long length = lengthOf(folder, links);
        boolean exact = length < FolderCapsule.ZIP64_BYTES;
        boolean asDelta = exact
                && folder.files().keySet().stream()
                        .anyMatch(it -> cache.placeOf(it).isPresent());
        Source source = new Source(
                path,
                new FolderCapsule(folder, links, selection.ownerOnly(), cache, asDelta),
                exact ? length : -1,
                folder,
                links);
        source.base = cache.base().filter(_ -> asDelta);
        source.databases = selection.databases;
        return source;
    }

    /** Returns the capsule from which the node must copy what the body leaves out. */
    public Optional<Bytes32> base() {
        return base;
    }

    private static long lengthOf(ScannedFolder folder, PackedLinks links) {
        return FolderCapsule.length(
                folder.folders(), folder.files(), file -> file.version().bytes(), links);
    }

    /** Whether the path stands for a file that this process has open already, and so is not its name. */
    public static boolean isDescriptor(Path file) {
        return file.equals(STANDARD_INPUT) || SystemPaths.isDescriptor(file);
    }

    /** In bytes; -1 where only the end will tell. */
    public long length() {
        return length;
    }

    /** Returns how many members of a folder's archive are not folders. Any other source counts as one file. */
    public int fileCount() {
        return folder == null ? 1 : folder.files().size() + links.stored().size();
    }

    /** Describes each path of a folder as {@link PackedEntries} does. */
    public SortedMap<String, String> entries() throws IOException {
        return folder == null ? Collections.emptySortedMap() : PackedEntries.of(folder, links);
    }

    /** Returns the cause of a failed read of the body. */
    public CtlFailure failureOr(IOException thrown) {
        return Objects.requireNonNullElseGet(failure, () -> FileTrouble.reading(path, thrown));
    }

    /** What of a folder is left out. */
    public SortedMap<String, Omission> omitted() {
        return folder == null ? Collections.emptySortedMap() : folder.omitted();
    }

    /** Refuses a folder from which a file was left out only because it looks secret. */
    public void requireComplete() {
        SecretFilter.refuseOmissions(omitted());
    }

    /** Whether it is a folder that {@code capsule start} may take for a site or web capsule. */
    public boolean mayBeServed() {
        return folder != null
                && Stream.of("index.html", "capsule.json")
                        .anyMatch(it ->
                                folder.files().containsKey(it) || links.stored().containsKey(it));
    }

    /** Says what its pages will not be allowed to load. */
    public void warnOfOutsideResources(PrintStream out) throws IOException {
        if (folder != null && mayBeServed()) {
            OutsideResources.warn(folder, out);
        }
    }

    /** In place of {@link #publish}; reads a pipe to its end. */
    public Preview preview(String name) throws IOException {
        SortedMap<String, Long> files = new TreeMap<>();
        if (folder != null) {
            folder.files()
                    .forEach(
                            (file, scanned) -> files.put(file, scanned.version().bytes()));
            return new Preview(name, lengthOf(folder, links), files, omitted(), links.targets());
        }
        long bytes = length < 0 ? in.transferTo(OutputStream.nullOutputStream()) : length;
        files.put(path.toString(), bytes);
        return new Preview(name, bytes, files, omitted());
    }

    /** @param progress is told how many bytes have been sent */
    public Answer<PublishedJson> publish(
            NodeClient client, String name, String version, int dataShards, LongConsumer progress) {
        return upload(client, body -> CapsuleApi.publish(body, name, version, dataShards), progress);
    }

    /** Sends the bytes as the body of a call. */
    public <T> Answer<T> upload(
            NodeClient client, Function<HttpRequest.BodyPublisher, Call<T>> call, LongConsumer progress) {
        try {
            HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofInputStream(() -> body(progress));
            return client.exchange(call.apply(
                    length < 0 || base.isPresent() ? body : HttpRequest.BodyPublishers.fromPublisher(body, length)));
        } catch (CtlFailure e) {
            throw Objects.requireNonNullElse(failure, e); // the client only knows that the connection broke off
        }
    }

    /** Returns the bytes, which can be read once. {@link #failureOr} explains a read that fails. */
    public InputStream body(LongConsumer progress) {
        return new BlockInputStream() {
            private long done;

            @Override
            int readBlock(byte[] bytes, int offset, int wanted) throws IOException {
                if (failure == null) {
                    try {
                        int got = in.read(bytes, offset, wanted);
                        done += Math.max(0, got);
                        progress.accept(
                                base.isPresent() && in instanceof FolderCapsule packed ? packed.packedBytes() : done);
                        return got;
                    } catch (IOException e) {
                        failure = FileTrouble.reading(path, e);
                    } catch (CtlFailure e) {
                        failure = e;
                    }
                }
                throw new IOException("the upload was interrupted", failure);
            }
        };
    }

    @Override
    public void close() {
        try (var _ = databases) {
            in.close();
        } catch (IOException e) {
            throw FileTrouble.reading(path, e);
        }
    }
}
