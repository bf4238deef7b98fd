package org.nonos.mesh.ctl.backup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.run.PackagedSettings;
import org.nonos.mesh.ctl.run.RealmKeySetting;
import org.nonos.mesh.install.ScratchFolder;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.nonos.mesh.protocol.secret.SecretText;

/** A data folder as one {@link Archive}, taken while its node runs or not. */
public final class Backup {
    /** A restore adds this ending to the name of each realm key file. */
    public static final String SET_ASIDE = ".from-backup";

    private static final String KEY = "gateway/identity.key";

    private Backup() {}

    /**
     * Databases come first, each as of one moment; content is durable before a record names it, so all that they name follows.
     *
     * @param file for its owner alone; an earlier one stays until the new one is whole
     */
    public static void write(Path data, Path file, boolean identityOnly, LongConsumer progress) throws IOException {
        write(data, file, identityOnly, Map.of(), progress);
    }

    /**
     * @param texts the lines of further files by their names, which the selection must not have
     * @return the entries of the data folder that were left out because they are not the node's
     */
    public static List<String> write(
            Path data, Path file, boolean identityOnly, Map<String, List<String>> texts, LongConsumer progress)
            throws IOException {
        if (!Files.isReadable(data.resolve(KEY))) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    data + " holds no identity that this user may read; name the node's folder with --data,"
                            + " or for the system service run this command with sudo -u sovereign-mesh");
        }
        Path beside = file.toAbsolutePath().resolveSibling(".").toRealPath();
        if (beside.startsWith(data.toRealPath())) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "the backup cannot be written into the folder that it copies; put the backup outside the"
                            + " data folder");
        }
        if (!Files.isWritable(beside)) {
            throw new CtlFailure(
                    ExitCode.FAILED, "this user cannot write to " + beside + "; put the backup into another folder");
        }
        BackupSelection selection = new BackupSelection(data);
        Predicate<String> wanted = identityOnly ? selection::isIdentity : _ -> true;
        Predicate<String> database = name -> name.endsWith(".db");
        try (ScratchFolder scratch = ScratchFolder.in(beside)) {
            Path part = Files.createTempFile(scratch.path(), "backup", "");
            try (Archive archive = new Archive(part, progress)) {
                addDatabases(
                        contents(data, selection, wanted.and(database)),
                        archive,
                        scratch.path().resolve("copy"));
                addFiles(contents(data, selection, wanted.and(database.negate())), archive);
                for (Map.Entry<String, List<String>> text : texts.entrySet()) {
                    archive.add(text.getKey(), Files.write(scratch.path().resolve("text"), text.getValue()));
                }
            }
            DurableFiles.sync(part);
            DurableFiles.rename(part, file);
        }
        try (Stream<Path> entries = Files.list(data)) {
            return entries.map(it -> String.valueOf(it.getFileName()))
                    .filter(it -> !selection.isSkipped(it) && !selection.isKnown(it))
                    .sorted()
                    .toList();
        }
    }

    private static void addDatabases(SortedMap<String, Path> databases, Archive archive, Path copy) throws IOException {
        for (Map.Entry<String, Path> each : databases.entrySet()) {
            DatabaseSnapshot.take(each.getValue(), copy);
            archive.add(each.getKey(), copy);
            Files.delete(copy);
        }
    }

    private static void addFiles(SortedMap<String, Path> files, Archive archive) throws IOException {
        for (Map.Entry<String, Path> each : files.entrySet()) {
            try {
                archive.add(each.getKey(), each.getValue());
            } catch (NoSuchFileException e) {
                // The node has removed it meanwhile.
            }
        }
    }

    /** Follows the operator's links, by which content may lie on another disk, but none of a release. It passes over what goes while it looks. */
    private static SortedMap<String, Path> contents(Path data, BackupSelection selection, Predicate<String> wanted)
            throws IOException {
        SortedMap<String, Path> all = new TreeMap<>();
        for (Deque<Path> folders = new ArrayDeque<>(List.of(data)); !folders.isEmpty(); ) {
            try (Stream<Path> paths = Files.list(folders.pop())) {
                paths.forEach(path -> {
                    String name = SystemPaths.relative(data, path);
                    if (!selection.isSkipped(name)
                            && selection.isKnown(name)
                            && !BackupSelection.belongsToFollow(path)) {
                        all.put(name, path);
                        if (Files.isDirectory(path)) {
                            folders.push(path);
                        }
                    }
                });
            }
        }
        all.keySet().removeIf(wanted.negate());
        return all;
    }

    /**
     * @param data there already, and empty: it may be a mount point, or in a folder that this user may not write
     * @return the realm key files that were set aside
     */
    public static List<Path> restore(Path file, Path data, LongConsumer progress) throws IOException {
        if (!isEmpty(data)) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    data + " is not empty; stop its node and move it away, or name another folder with --data");
        }
        try (ScratchFolder scratch = ScratchFolder.in(data)) {
            Path whole = scratch.path().resolve("restoring");
            Archive.unpack(file, whole, true, false, progress);
            if (!Files.exists(whole.resolve(KEY))) {
                throw new IOException("it holds no identity");
            }
            // The node then uses no slot of its proof key in a cycle in which it may have done so before.
            if (Files.isDirectory(whole.resolve("state"))) {
                Files.writeString(whole.resolve("state").resolve(BackupRules.RESTORED), "");
            }
            Files.writeString(whole.resolve("gateway").resolve(BackupRules.RESTORED), "");
            new JobFolder(whole).holdRestored();
            replaceTokens(whole.resolve("gateway"));
            List<Path> setAside = setKeysAside(whole).stream()
                    .map(it -> data.resolve(whole.relativize(it)))
                    .toList();
            try (Stream<Path> parts = Files.list(whole)) {
                for (Path part : parts.toList()) {
                    Path target = data.resolve(part.getFileName());
                    if (PackagedSettings.isPackagesLink(target)) {
                        Files.delete(target);
                    }
                    DurableFiles.move(part, target);
                }
            }
            return setAside;
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    file + " cannot be restored (" + e.getMessage()
                            + "); check that it is a complete file written by mesh backup");
        }
    }

    /** A token in the backup may have leaked, and been replaced since. */
    private static void replaceTokens(Path gateway) throws IOException {
        SecureRandom random = new SecureRandom();
        for (String name : List.of("admin-token", "read-token")) {
            Path token = gateway.resolve(name);
            if (Files.exists(token)) {
                DurableFiles.sync(Files.writeString(token, SecretText.generate(random)));
            }
        }
    }

    private static boolean isEmpty(Path data) throws IOException {
        BackupSelection selection = new BackupSelection(data);
        try (Stream<Path> entries = Files.list(data)) {
            for (Path entry : entries.toList()) {
                if (!selection.isSkipped(String.valueOf(entry.getFileName()))
                        && !PackagedSettings.isPackagesLink(entry)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** The folder may later be moved to where the settings expect the key file, so no old key keeps its name, wherever it lies. */
    private static List<Path> setKeysAside(Path folder) throws IOException {
        Set<String> names = RealmKeySetting.fileNames(folder);
        List<Path> keys;
        try (Stream<Path> all = Files.walk(folder)) {
            keys = all.filter(it -> names.contains(String.valueOf(it.getFileName())) && Files.isRegularFile(it))
                    .toList();
        }
        List<Path> aside = new ArrayList<>();
        for (Path key : keys) {
            aside.add(key.resolveSibling(key.getFileName() + SET_ASIDE));
            DurableFiles.rename(key, aside.getLast());
        }
        return aside;
    }
}
