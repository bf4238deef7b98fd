package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.platform.file.FileSync;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.NameRules;
import org.nonos.mesh.platform.name.Substitute;

/** Downloads what a followed folder lacks of a version, and lists what the folder will then hold. */
final class FollowPlan {

    private final LocalTree tree;
    private final FileListing current;
    private final Map<String, LocalTree.State> states;
    private final Map<String, String> entries = new HashMap<>();
    private final Map<String, String> origins = new HashMap<>();
    private final Map<String, String> stamps = new HashMap<>();
    private final Set<String> adopted = new HashSet<>();

    /** By the sender's paths. All else here, and the listing, goes by local paths. */
    private final Map<String, String> localPaths = new HashMap<>();

    /** The current paths by their {@link NameRules#key}. */
    private final Map<String, String> spellings = new HashMap<>();

    /** What stays in place, and has the version's content. */
    private final Set<String> staying = new HashSet<>();

    private final Map<String, Moves.Move> moves = new TreeMap<>();
    private final boolean mayMove;
    private final boolean release;

    /** What is being followed. */
    enum Mode {
        SHARED,
        /** Files that the folder has under other paths are downloaded instead of moved. */
        SHARED_WITHOUT_MOVES,
        /** Any file with the content of the release belongs to the release, whoever has put it there. */
        RELEASE
    }

    FollowPlan(LocalTree tree, Map<String, LocalTree.State> states, Mode mode) {
        this.mayMove = mode == Mode.SHARED;
        this.release = mode == Mode.RELEASE;
        this.tree = tree;
        this.current = tree.listing();
        this.states = states;
    }

    /**
     * The download is durable when it returns. Of what stays in place, times and modes are updated.
     *
     * @param checkDisk runs after each wait for the network, and throws if another disk is in place by then
     */
    FileListing prepare(ReadJson read, VersionSource source, Runnable checkDisk)
            throws IOException, InterruptedException {
        Staging staging = tree.staging();
        Optional<List<EntryJson>> listed = source.entries();
        List<Substitute> substitutes = new ArrayList<>();
        NameRules rules = staging.rules();
        NameMapping mapping = new NameMapping(rules, substitutes::add);
        listed.orElse(List.of()).forEach(entry -> localPaths.put(entry.path(), mapping.next(entry.path())));
        current.entries().keySet().forEach(name -> spellings.put(rules.key(name), name));
        if (mayMove) {
            findMoves(listed.orElse(List.of()));
        }
        Part part = listed.map(all -> Part.of(
                        read,
                        all,
                        all.stream()
                                .filter(this::isNeeded)
                                .map(this::pathToDownload)
                                .collect(Collectors.toSet()),
                        localPaths))
                .orElseGet(() -> Part.whole(read));
        checkDisk.run();
        staging.prepare(part.id());
        staging.markRelease(release);
        if (part.entries() > 0) {
            source.download(part, staging);
        }
        checkDisk.run();
        List<String> staged = staging.names();
        for (String name : staged) {
            addStaged(name);
        }
        for (EntryJson entry : listed.orElse(List.of())) {
            addListed(entry);
        }
        FileSync.all(Stream.concat(staged.stream(), Stream.of(""))
                .map(staging.content()::resolve)
                .toList());
        substitutes.stream()
                .filter(it -> !current.entries().containsKey(it.localPath()))
                .forEach(FileText::noteSubstitute);
        Moves.plan(staging, moves);
        List<String> occupants = new ArrayList<>();
        for (String name : staged) {
            if (!(release && staying.contains(name))) {
                occupants.add(currentSpelling(name));
            }
        }
        return new EditedDatabases(tree, staying)
                .leaveAlone(
                        occupants,
                        new FileListing(
                                String.valueOf(read.zoneId()),
                                String.valueOf(read.version()),
                                read.contentId(),
                                entries,
                                origins,
                                stamps,
                                adopted));
    }

    /** Returns the paths at which the user's files would keep the folder from becoming the version that was prepared. */
    Set<String> conflicts(FileListing next) throws IOException {
        Set<String> conflicts = new TreeSet<>();
        for (String name : Stream.concat(entries.keySet().stream(), next.entries().keySet().stream())
                .toList()) {
            String planned = entries.getOrDefault(name, FileListing.FOREIGN);
            if ((planned.equals(FileListing.FOREIGN)
                            || !planned.equals(next.entries().get(name)))
                    && tree.has(name)) {
                conflicts.add(name);
            } else if (!planned.equals(FileListing.FOLDER) && tree.hasFolder(name)) {
                conflicts.addAll(foreignBelow(name));
            }
        }
        for (Map.Entry<String, String> earlier : current.entries().entrySet()) {
            String name = earlier.getKey();
            boolean file = !Set.of(FileListing.FOLDER, FileListing.FOREIGN).contains(earlier.getValue());
            if (file && !entries.containsKey(name) && tree.has(name) && !tree.isRemovable(name)) {
                conflicts.add(name);
            }
        }
        for (String name : List.copyOf(conflicts)) {
            if (Bytecode.isAt(tree, name)) {
                conflicts.remove(name);
            }
        }
        return conflicts;
    }

    /** A file can take the place of a folder only if the folder holds nothing of the user's. */
    private List<String> foreignBelow(String folder) throws IOException {
        try (Stream<Path> paths = Files.walk(tree.root().resolve(folder))) {
            return paths.map(it -> SystemPaths.relative(tree.root(), it))
                    .filter(it -> current.entries()
                            .getOrDefault(it, FileListing.FOREIGN)
                            .equals(FileListing.FOREIGN))
                    .toList();
        }
    }

    private void findMoves(List<EntryJson> listed) throws IOException {
        Map<String, Deque<String>> spare = spareFiles(listed);
        for (EntryJson entry : listed) {
            Deque<String> sources = spare.get(contentOf(entry) + entry.bytes());
            String name = localPath(entry);
            if (sources == null || sources.isEmpty() || entry.contentTag().isEmpty() || !isNeeded(entry)) {
                continue;
            }
            String occupant = currentSpelling(name);
            if ((!tree.has(occupant) || tree.isRemovable(occupant)) && !involvesJournal(occupant)) {
                String source = sources.remove();
                moves.put(name, new Moves.Move(source, entry.modifiedSeconds()));
                entries.put(name, Objects.requireNonNull(current.entries().get(source)));
                stamps.put(
                        name,
                        entry.modifiedSeconds() == 0
                                ? current.stamps().getOrDefault(source, "")
                                : LocalTree.stamp(
                                        entry.bytes(), FileTime.from(entry.modifiedSeconds(), TimeUnit.SECONDS)));
            }
        }
    }

    /** Returns the unedited files that the version no longer has at their paths, by their tag, mode and size. */
    private Map<String, Deque<String>> spareFiles(List<EntryJson> listed) {
        Set<String> unchanged =
                listed.stream().filter(it -> !isNeeded(it)).map(this::localPath).collect(Collectors.toSet());
        Map<String, Deque<String>> spare = new HashMap<>();
        current.origins().forEach((name, origin) -> {
            String fingerprint = current.entries().getOrDefault(name, "");
            int sizeEnd = fingerprint.indexOf(':');
            if (sizeEnd > 0
                    && !unchanged.contains(name)
                    && states.get(name) == LocalTree.State.INTACT
                    && !current.adopted().contains(name)
                    && !involvesJournal(name)) {
                String content = origin.substring(0, origin.lastIndexOf(':') + 1) + fingerprint.substring(0, sizeEnd);
                spare.computeIfAbsent(content, _ -> new ArrayDeque<>(1)).add(name);
            }
        });
        return spare;
    }

    /** Such files are downloaded, because {@link EditedDatabases} may have to leave their paths alone. */
    private boolean involvesJournal(String name) {
        return !Databases.mainFile(name).equals(name)
                || Databases.journals(name).stream().anyMatch(tree::has);
    }

    /** A moved file needs only its folder. */
    private String pathToDownload(EntryJson entry) {
        return moves.containsKey(localPath(entry)) ? LocalTree.parentOf(entry.path()) : entry.path();
    }

    private String localPath(EntryJson entry) {
        return Objects.requireNonNull(localPaths.get(entry.path()));
    }

    private boolean isNeeded(EntryJson entry) {
        return states.getOrDefault(localPath(entry), LocalTree.State.MISSING) == LocalTree.State.MISSING
                || (!entry.folder() && entry.contentTag().isEmpty())
                || !current.origins().getOrDefault(localPath(entry), "").startsWith(contentOf(entry));
    }

    /** An origin without its time. */
    private static String contentOf(EntryJson entry) {
        return (entry.folder() ? FileListing.FOLDER : entry.contentTag()) + ":" + entry.mode() + ":";
    }

    private void addStaged(String name) throws IOException {
        Path staged = tree.staging().content().resolve(name);
        String earlier = currentSpelling(name);
        // What the owner has renamed from Readme to README is removed before the new one is placed.
        boolean present = tree.has(earlier) && (earlier.equals(name) || !tree.isRemovable(earlier));
        boolean same = present && tree.isInside(name) && tree.equalsStaged(name);
        // As after mesh get, or in a renamed folder. Later on, an equal file is one that the user has added.
        boolean adopts = same && (release || current.equals(FileListing.EMPTY));
        boolean folder = Files.isDirectory(staged, NOFOLLOW_LINKS);
        boolean cache = release && Bytecode.isAt(tree, name);
        // A file is deleted before a folder can take its place.
        boolean foreign = !adopts && !cache && present && !(folder ? tree.isRemovable(name) : tree.isOurs(name));
        String fingerprint = foreign ? FileListing.FOREIGN : FileListing.fingerprint(staged);
        entries.put(name, fingerprint);
        boolean executable = release && Files.isRegularFile(staged, NOFOLLOW_LINKS) && UnixModes.isExecutable(staged);
        origins.put(name, folder ? FileListing.FOLDER : executable ? FileListing.EXECUTABLE : "");
        boolean staysAdopted = present
                && current.adopted().contains(name)
                && fingerprint.equals(current.entries().get(name));
        if (!release && ((adopts && !folder) || staysAdopted)) {
            adopted.add(name);
        }
        // A running program may rewrite bytecode at any moment, and its stamp must not vouch for that.
        stamp(name, same && !cache ? tree.root().resolve(name) : staged);
        if (same && !foreign) {
            staying.add(name);
        }
    }

    /** Looked up by another spelling, a file would stay in FUSE's cache after its removal. */
    private String currentSpelling(String name) throws IOException {
        if (current.entries().containsKey(name)) {
            return name;
        }
        for (int end = name.length(); end > 0; end = name.lastIndexOf('/', end - 1)) {
            String listed = spellings.get(tree.staging().rules().key(name.substring(0, end)));
            if (listed != null) {
                return listed + name.substring(end);
            }
        }
        return name;
    }

    private void addListed(EntryJson entry) throws IOException {
        String name = localPath(entry);
        if (!entries.containsKey(name)) {
            carryOver(entry);
        }
        String origin = contentOf(entry) + entry.modifiedSeconds();
        origins.put(name, origin);
        if (staying.contains(name) && !origin.equals(current.origins().get(name)) && isStillInPlace(name)) {
            Path path = tree.root().resolve(name);
            FileModes.narrow(path, FileModes.widest(entry.mode(), true));
            if (entry.modifiedSeconds() != 0) {
                FileModes.setTime(path, FileTime.from(entry.modifiedSeconds(), TimeUnit.SECONDS));
                stamp(name, path);
            }
        }
    }

    /** The user may have written to it during the download. */
    private boolean isStillInPlace(String name) throws IOException {
        return current.equals(FileListing.EMPTY)
                || (tree.isInside(name) && tree.stateOf(name) == LocalTree.State.INTACT);
    }

    private void carryOver(EntryJson entry) throws IOException {
        String name = localPath(entry);
        if (isNeeded(entry)) {
            tree.staging().discard();
            throw new BadArchive("they differ from the zone's list of files");
        }
        entries.put(name, current.entries().getOrDefault(name, FileListing.FOREIGN));
        Optional.ofNullable(current.stamps().get(name)).ifPresent(stamp -> stamps.put(name, stamp));
        if (current.adopted().contains(name)) {
            adopted.add(name);
        }
        if (states.get(name) == LocalTree.State.INTACT) {
            staying.add(name);
        }
    }

    private void stamp(String name, Path path) throws IOException {
        BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (file.isRegularFile()) {
            stamps.put(name, LocalTree.stamp(file));
        }
    }
}
