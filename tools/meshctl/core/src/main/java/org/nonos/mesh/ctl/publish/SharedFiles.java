package org.nonos.mesh.ctl.publish;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.view.NameNotes;
import org.nonos.mesh.install.Databases;
import org.nonos.mesh.install.ScratchFolder;
import org.nonos.mesh.protocol.wire.Bytes32;

/** A file, a folder or a pipe's content that has passed the checks of a publication, and can be shared. */
public final class SharedFiles implements AutoCloseable {

    private final List<Path> paths;
    private final ReadPolicy policy;
    private final Checker checker;
    private final Closeable temporaryFiles;
    private Checked checked;

    /** @param content the files that the plan sends */
    private record Checked(SharePlan plan, ScannedFolder content, SkippedEntries skipped) {}

    /** Reads the files that the cache does not know. */
    @FunctionalInterface
    private interface Checker {
        Checked check(ShareCache cache);
    }

    private SharedFiles(List<Path> paths, ReadPolicy policy, Checker checker, Closeable temporaryFiles) {
        this.paths = paths;
        this.policy = policy;
        this.checker = checker;
        this.temporaryFiles = temporaryFiles;
        this.checked = checker.check(policy.cache()
                .filter(_ -> !policy.rescan())
                .map(ShareCache::load)
                .orElse(ShareCache.EMPTY));
    }

    /**
     * @param paths one folder, or several files and folders that become one
     * @throws CtlFailure when a check fails; see {@link FolderSelection#of}
     */
    public static SharedFiles ofFolder(
            List<Path> paths, List<String> excludes, boolean includeSecrets, Source.Checks checks, ReadPolicy policy)
            throws IOException {
        FolderSelection selection = paths.size() == 1
                ? FolderSelection.of(
                        paths.getFirst(),
                        new PackingRules(excludes, includeSecrets),
                        FolderSelection.Use.SHARE,
                        policy.watching())
                : FolderSelection.ofSeveral(paths, excludes, includeSecrets, policy.watching());
        selection.warnOfUnmatchedExcludes(System.err);
        selection.warnOfNames();
        SkippedEntries skipped = selection.skipped;
        DatabaseCheck databases = selection.databases;
        databases.holdBusy(selection.files, policy.busy());
        // Many programs save through a private temporary file, and readers must not lose a file for that.
        selection.omitted.replaceAll(
                (_, why) -> why == Omission.OWNER_ONLY && policy.updates() ? Omission.HELD_BACK : why);
        List<String> withheld = selection.omitted.keySet().stream()
                .filter(it -> selection.omitted.get(it) == Omission.HELD_BACK)
                .map(it -> it.replaceFirst("/$", ""))
                .toList();
        Checker checker = cache -> {
            Instant now = Instant.now();
            Function<Set<String>, SharePlan> planner = held -> new SharePlan(
                    selection.files,
                    selection.folderModes,
                    includeSecrets,
                    policy,
                    cache,
                    Stream.concat(held.stream(), withheld.stream()).collect(Collectors.toSet()),
                    now);
            SharePlan plan = planner.apply(skipped.held());
            checks.room()
                    .accept(plan.sentFiles.values().stream()
                            .mapToLong(FileVersion::bytes)
                            .sum());
            ScannedFolder content = ScannedFolder.scan(selection, plan.sentFiles, checks.known(), checks.progress());
            databases.holdTogether(selection.files, selection::isFolderOrOmitted);
            Set<String> held = skipped.held();
            return new Checked(held.isEmpty() ? plan : planner.apply(held), content.without(held), skipped);
        };
        return databases.closingOnFailure(() -> new SharedFiles(paths, policy, checker, databases::close));
    }

    /** A tar header needs the size first, so a pipe or a file of the kernel is copied to a temporary file. */
    public static SharedFiles ofFile(Path path, Source.Checks checks, ReadPolicy policy) throws IOException {
        if (!Source.isDescriptor(path) && ScannedStream.isStored(path)) {
            SkippedEntries skipped = new SkippedEntries(policy.watching());
            DatabaseCheck database = new DatabaseCheck(skipped);
            return database.closingOnFailure(() -> new SharedFiles(
                    List.of(path),
                    policy,
                    checker(path, path.toRealPath(), checks, policy, skipped, Optional.of(database)),
                    database::close));
        }
        ScratchFolder spool = ScratchFolder.temporary();
        try (InputStream in = ScannedStream.open(path, checks.known())) {
            Path copy = spool.file("content");
            Files.copy(in, copy);
            ReadPolicy once = new ReadPolicy(Optional.empty(), true, false, Set.of());
            return new SharedFiles(
                    List.of(path),
                    once,
                    checker(path, copy, checks, once, new SkippedEntries(false), Optional.empty()),
                    spool::close);
        } catch (IOException | CtlFailure e) {
            spool.close();
            throw e;
        }
    }

    /** @param database is empty for a temporary file, which no other program uses */
    private static Checker checker(
            Path named,
            Path stored,
            Source.Checks checks,
            ReadPolicy policy,
            SkippedEntries skipped,
            Optional<DatabaseCheck> database)
            throws IOException {
        String name = Source.isDescriptor(named) ? "stdin" : String.valueOf(named.getFileName());
        FolderSelection.refuseOdd(name, named, Files.readAttributes(stored, BasicFileAttributes.class));
        NameNotes.warnSender(Stream.of(name));
        FileVersion version =
                database.isPresent() ? database.get().examine(FileVersion.of(stored)) : FileVersion.of(stored);
        database.ifPresent(it -> it.holdBusy(Map.of(name, version), policy.busy()));
        return cache -> {
            SharePlan plan =
                    new SharePlan(Map.of(name, version), Map.of(), true, policy, cache, skipped.held(), Instant.now());
            SortedMap<String, ScannedFile> files = new TreeMap<>();
            if (!plan.sentFiles.isEmpty()) {
                FileVersion readable = database.map(it -> it.readable(version)).orElse(version);
                checks.room().accept(readable.bytes());
                ScannedFile file = ScannedFile.scan(readable, checks.known(), checks.progress());
                NodeSecrets.refuse(named, file.nodeSecret());
                files.put(name, file);
            }
            return new Checked(plan, new ScannedFolder(files, new TreeSet<>(), new TreeMap<>()), skipped);
        };
    }

    /** Says what its pages will not be allowed to load. */
    public void warnOfOutsideResources(PrintStream out) throws IOException {
        OutsideResources.warn(checked.content(), out);
    }

    /** Returns the entries that a watch cannot share in this round. */
    public SkippedEntries skipped() {
        return checked.skipped();
    }

    /** Returns the names that are left out and whose changes do not matter. A journal matters if its database is shared. */
    public Set<String> unwatched() {
        Map<String, Omission> omitted = checked.content().omitted();
        return omitted.keySet().stream()
                .filter(it -> omitted.get(it) != Omission.HELD_BACK)
                .filter(it -> omitted.get(it) != Omission.JOURNAL || omitted.containsKey(Databases.mainFile(it)))
                .collect(Collectors.toSet());
    }

    /** Of the files that are sent. */
    public Preview preview(String name) {
        ScannedFolder content = checked.content();
        SortedMap<String, Long> files = new TreeMap<>();
        content.files()
                .forEach((file, scanned) -> files.put(file, scanned.version().bytes()));
        return new Preview(
                name, files.values().stream().mapToLong(Long::longValue).sum(), files, content.omitted());
    }

    /** @param progress is told how many bytes of the files have been sent */
    public Answer<ZoneJson> share(
            NodeClient client, ShareOptions options, UnaryOperator<Call<ZoneJson>> extend, LongConsumer progress) {
        try {
            return upload(client, options, extend, progress);
        } catch (NodeRefusal e) {
            if (!NodeRefusal.hasCode(e, RefusalCode.STALE_BASE)) {
                throw e;
            }
            checked = checker.check(ShareCache.EMPTY);
            return upload(client, options, extend, progress);
        }
    }

    private Answer<ZoneJson> upload(
            NodeClient client, ShareOptions options, UnaryOperator<Call<ZoneJson>> extend, LongConsumer progress) {
        SharePlan plan = checked.plan();
        ScannedFolder content = checked.content();
        try (Source source = new Source(paths.getFirst(), tar(progress), -1, content)) {
            Answer<ZoneJson> answer = source.upload(
                    client,
                    body -> extend.apply(plan.base
                            .map(base -> ZoneApi.update(body, options, title(), base.hex()))
                            .orElseGet(() -> ZoneApi.share(body, options, title()))
                            .header(
                                    ZoneApi.SIZE_HEADER,
                                    Long.toString(preview("").length()))),
                    _ -> {});
            Optional<Bytes32> contentId = Optional.ofNullable(answer.value().changes())
                    .flatMap(it -> Bytes32.parseHex(it.contentId()).asOptional());
            if (contentId.isPresent() && policy.cache().isPresent()) {
                plan.cacheAfter(contentId.get(), content.omitted())
                        .save(policy.cache().get());
            }
            return answer;
        }
    }

    /** Returns the archive that the node gets. */
    InputStream tar(LongConsumer progress) {
        return new FolderTar(checked.content(), checked.plan(), policy.times(), progress);
    }

    /** The node sees all names but that of a folder that is shared alone. */
    private String title() {
        return paths.size() == 1 && Files.isDirectory(paths.getFirst())
                ? FolderSelection.nameOf(paths.getFirst()) + "/"
                : "";
    }

    @Override
    public void close() throws IOException {
        temporaryFiles.close();
    }
}
