package org.nonos.mesh.ctl.publish;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.Parallel;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.zone.selection.CredentialFiles;

/**
 * What of a folder may leave this machine: every file was read, and none holds a node's secret.
 *
 * @param omitted the name of a folder ends in a slash here, and stands for all in it
 */
public record ScannedFolder(
        SortedMap<String, ScannedFile> files, SortedSet<String> folders, SortedMap<String, Omission> omitted) {

    private static final int MAX_LISTED_SECRETS = 20;

    /** More readers would make a hard disk seek. */
    private static final int MAX_THREADS = 4;

    /**
     * @param progress is told how many bytes have been read
     * @throws CtlFailure that names the files with a node's secrets, or one that has changed since it was selected
     */
    public static ScannedFolder scan(FolderSelection selection, KnownSecrets known, LongConsumer progress) {
        return scan(selection, selection.files, known, progress);
    }

    /** Does the same, but does not read the files that the cache knows. They were searched before they were published. */
    static ScannedFolder scanChanged(
            FolderSelection selection, ReleaseCache cache, KnownSecrets known, LongConsumer progress) {
        SortedMap<String, FileVersion> changed = new TreeMap<>();
        Map<String, ScannedFile> unchanged = new HashMap<>();
        selection.files.forEach((name, version) -> cache.placeOf(name)
                .ifPresentOrElse(
                        place -> unchanged.put(name, new ScannedFile(version, place.crc(), Optional.empty(), false)),
                        () -> changed.put(name, version)));
        ScannedFolder folder = scan(selection, changed, known, progress);
        folder.files().putAll(unchanged);
        return folder;
    }

    /** Of only some of the selected files. */
    static ScannedFolder scan(
            FolderSelection selection, SortedMap<String, FileVersion> some, KnownSecrets known, LongConsumer progress) {
        SortedMap<String, ScannedFile> files = new TreeMap<>();
        SortedMap<String, Omission> omitted = new TreeMap<>(selection.omitted);
        List<String> secrets = new ArrayList<>();
        selection.dataFolders.forEach(name -> secrets.add(name + "/ is a node's data folder"));
        Iterator<Optional<ScannedFile>> scanned =
                scanAll(some, selection, known, progress).iterator();
        for (Map.Entry<String, FileVersion> each : some.entrySet()) {
            ScannedFile file = scanned.next().orElse(null);
            if (file == null) {
                continue;
            }
            if (file.nodeSecret().isPresent()) {
                String finding = " contains " + file.nodeSecret().get().describe();
                secrets.add(each.getKey() + finding);
                selection.skipped.hold(each.getKey(), "it" + finding + "; move it away, or exclude it");
            } else if (CredentialFiles.isSecret(
                            FolderSelection.nameOf(file.version().path()), file.privateKey())
                    && !selection.isIncluded(file.version().path(), false)) {
                omitted.put(each.getKey(), Omission.SECRET);
            } else {
                files.put(each.getKey(), file);
            }
        }
        if (!secrets.isEmpty() && !selection.skipped.areTolerated()) {
            throw refusal(secrets);
        }
        return new ScannedFolder(files, selection.folders, omitted);
    }

    /** Returns this content without the files that turned out to be held back after they were read. */
    ScannedFolder without(Set<String> held) {
        SortedMap<String, ScannedFile> rest = new TreeMap<>(files);
        rest.keySet().removeAll(held);
        return new ScannedFolder(rest, folders, omitted);
    }

    private static List<Optional<ScannedFile>> scanAll(
            SortedMap<String, FileVersion> files,
            FolderSelection selection,
            KnownSecrets known,
            LongConsumer progress) {
        AtomicLong total = new AtomicLong();
        return Parallel.map(
                List.copyOf(files.entrySet()),
                Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()),
                file -> {
                    AtomicLong reported = new AtomicLong();
                    try {
                        return Optional.of(ScannedFile.scan(
                                selection.databases.readable(file.getValue()), known, read -> {
                                    synchronized (total) {
                                        progress.accept(total.addAndGet(read - reported.getAndSet(read)));
                                    }
                                }));
                    } catch (CtlFailure e) {
                        selection.skipped.holdOrThrow(file.getKey(), e);
                        return Optional.empty();
                    }
                });
    }

    private static CtlFailure refusal(List<String> secrets) {
        StringBuilder text = new StringBuilder();
        secrets.stream()
                .limit(MAX_LISTED_SECRETS)
                .forEach(it -> text.append("\n  ").append(PeerText.plain(it)));
        if (secrets.size() > MAX_LISTED_SECRETS) {
            text.append("\n  and ").append(secrets.size() - MAX_LISTED_SECRETS).append(" more");
        }
        return new CheckFailure(
                ExitCode.FAILED,
                done -> "the folder holds a node's secrets, so nothing was " + done
                        + "; move them away, or leave them out with --exclude:" + text);
    }
}
