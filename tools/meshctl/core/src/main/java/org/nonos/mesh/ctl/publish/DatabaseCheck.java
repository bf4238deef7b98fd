package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.Databases;

/**
 * Makes each database and its journals go out as they were at one moment, or holds all of them back.
 *
 * <p>The selection records each file's version at a different time, and reading a file proves only that this one file has not changed.
 * So all members are examined again afterwards. If none has changed or appeared, they had these versions at the same time.
 *
 * @param files all selected files, by name
 * @param notFile tells which names are excluded or are folders, and so must not be kept as journals
 */
record DatabaseCheck(Map<String, FileVersion> files, Predicate<String> notFile, SkippedEntries skipped) {

    /** Holds back the busy files. A database is also busy if its journal is, even if that journal has just been deleted. */
    void holdBusy(Set<Path> busy) {
        Set<String> mainFiles =
                busy.stream().map(it -> Databases.mainFile(it.toString())).collect(Collectors.toSet());
        files.forEach((name, file) -> {
            if (mainFiles.contains(Databases.mainFile(file.path().toString()))) {
                skipped.hold(name, SkippedEntries.BEING_WRITTEN);
            }
        });
        holdTogether();
    }

    /** Checks the databases to which these files belong, after the files have been read. */
    void verify(Set<String> read) {
        read.stream().map(Databases::mainFile).distinct().forEach(name -> {
            FileVersion database = files.get(name);
            try {
                if (database != null) {
                    verifyOne(name, database);
                }
            } catch (CtlFailure e) {
                skipped.holdOrThrow(name, e);
            }
        });
        holdTogether();
    }

    private void verifyOne(String name, FileVersion database) {
        List<FileVersion> members = new ArrayList<>(List.of(database));
        for (String suffix : Databases.JOURNAL_SUFFIXES) {
            FileVersion selected = files.get(name + suffix);
            Path journal = database.path().resolveSibling(database.path().getFileName() + suffix);
            if (selected != null) {
                members.add(selected);
            } else if (Databases.isActiveJournal(journal) && Databases.isDatabase(database.path())) {
                reportMissingJournal(name, name + suffix);
            }
        }
        // A file without journals is checked again anyway when it is sent.
        if (members.size() > 1) {
            members.forEach(DatabaseCheck::requireUnchanged);
        }
    }

    private static void requireUnchanged(FileVersion member) {
        try {
            member.requireUnchanged();
        } catch (IOException e) {
            throw FileTrouble.reading(member.path(), e);
        }
    }

    private void reportMissingJournal(String name, String journal) {
        String reason = "the database is in use, and its journal " + journal
                + " is not among the shared files; close the database, or share both files";
        if (skipped.areTolerated()) {
            skipped.hold(name, reason);
        } else {
            System.err.println(
                    PeerText.plain("warning: " + name + " may arrive incomplete or damaged, because " + reason));
        }
    }

    private void holdTogether() {
        for (String name : skipped.held()) {
            for (String member : Databases.members(Databases.mainFile(name))) {
                if (files.containsKey(member)) {
                    skipped.hold(member, "it can only be shared together with " + name);
                } else if (!notFile.test(member)) {
                    skipped.holdAbsent(member);
                }
            }
        }
    }
}
