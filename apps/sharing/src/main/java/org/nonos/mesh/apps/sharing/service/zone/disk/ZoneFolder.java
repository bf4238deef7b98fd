package org.nonos.mesh.apps.sharing.service.zone.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.protocol.wire.Bytes32;

/** A folder that is made when it is first written to, so that a node starts on a full disk. */
record ZoneFolder(Path path) {

    /** Names that end so are in no backup. */
    static final String PART = ".part";

    Path resolve(String name) {
        return path.resolve(name);
    }

    void create() throws IOException {
        if (!Files.isDirectory(path)) {
            Path parent = Objects.requireNonNull(path.toAbsolutePath().getParent());
            new ZoneFolder(parent).create();
            PrivateFiles.createFolders(path);
            DataFolder.syncFolder(parent);
        }
    }

    FileChannel openToWrite(String name) throws IOException {
        create();
        return PrivateFiles.open(resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** The names that match. What an interrupted write has left is deleted. */
    List<Matcher> recover(Pattern form) {
        try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.empty()) {
            List<String> names =
                    files.map(file -> file.getFileName().toString()).toList();
            names.stream()
                    .filter(name -> name.endsWith(PART) || name.endsWith(".new"))
                    .forEach(this::delete);
            return names.stream().map(form::matcher).filter(Matcher::matches).toList();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    void delete(String name) {
        try {
            DurableFiles.delete(resolve(name));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    long freeBytes() {
        return DiskRoom.freeBytes(path, DiskBudget::zoneReserveBytes).orElse(Long.MAX_VALUE);
    }

    /** Without the cause, whose message names a zone's file. */
    ZoneFailure failure(IOException cause) {
        return failure(StoreTrouble.of(cause, path));
    }

    ZoneFailure failure(StoreTrouble trouble) {
        return new ZoneFailure(
                ZoneFailure.Reason.NO_ROOM,
                "The node cannot use " + path + ": " + trouble.sentence() + ". " + trouble.remedyForRequest());
    }

    static Bytes32 hash(String hex) {
        return Bytes32.parseHex(hex).asOptional().orElseThrow();
    }
}
