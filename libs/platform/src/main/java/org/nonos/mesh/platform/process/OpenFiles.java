package org.nonos.mesh.platform.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.platform.file.UnixInode;

/** Finds the folders that running programs use. It sees only the processes that Linux shows to this user, and none on other systems. */
public final class OpenFiles {

    private static final Path PROCESSES = Path.of("/proc");

    private OpenFiles() {}

    /**
     * Returns those of these names that occur in the path of a process's working folder, program, open file or mapped file. Names are compared instead of
     * paths, because a container may mount a folder elsewhere.
     */
    public static Set<String> namesInUse(Set<String> names) {
        Set<String> used = new HashSet<>();
        for (Path process : names.isEmpty() ? List.<Path>of() : children(PROCESSES, "[0-9]*")) {
            List<Path> links = children(process.resolve("fd"), "*");
            links.addAll(List.of(process.resolve("cwd"), process.resolve("exe")));
            List<String> paths = mappedFiles(process);
            links.forEach(link -> paths.add(targetOf(link)));
            for (String path : paths) {
                for (String part : path.split("/", -1)) {
                    if (names.contains(part)) {
                        used.add(part);
                    }
                }
            }
        }
        return used;
    }

    /** Returns when the processes have started whose command lines have this name as a part of a path. This process is left out. */
    public static List<Instant> startsThrough(String name) {
        Pattern path = Pattern.compile("(?s)(.*[/=:])?" + Pattern.quote(name) + "/.*|.*/" + Pattern.quote(name));
        return ProcessHandle.allProcesses()
                .filter(it -> !it.equals(ProcessHandle.current()))
                .map(ProcessHandle::info)
                .filter(it -> Stream.of(it.commandLine().orElse("").split(" ")).anyMatch(path.asMatchPredicate()))
                .flatMap(it -> it.startInstant().stream())
                .toList();
    }

    /** Returns whether a process is seen to have the file open, or has locked a part of it. Locks also show the processes of other containers. */
    public static boolean isOpen(Path file) throws IOException {
        String real = file.toRealPath().toString();
        if (children(PROCESSES, "[0-9]*").stream()
                .flatMap(it -> children(it.resolve("fd"), "*").stream())
                .anyMatch(it -> targetOf(it).equals(real))) {
            return true;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return FileLocks.tryLock(channel).isEmpty();
        } catch (AccessDeniedException _) {
            return false;
        }
    }

    /** Says how a file is open for writing. A log is only written, whereas a database is also read. */
    public record Use(boolean reads, boolean locks) {}

    /** Returns the files below a folder that a process is seen to have open for writing. */
    public static Map<Path, Use> writtenBelow(Path folder) throws IOException {
        String prefix = folder.toRealPath() + "/";
        Map<Path, Use> files = new TreeMap<>();
        for (Path process : children(PROCESSES, "[0-9]*")) {
            for (Path descriptor : children(process.resolve("fd"), "*")) {
                String target = targetOf(descriptor);
                // The mode of a descriptor's link says how the file was opened.
                int mode = target.startsWith(prefix)
                        ? UnixInode.of(descriptor).map(UnixInode::mode).orElse(0)
                        : 0;
                if ((mode & 0200) != 0) {
                    files.merge(
                            folder.resolve(target.substring(prefix.length())),
                            new Use(
                                    (mode & 0400) != 0,
                                    holdsLock(process.resolve("fdinfo").resolve(descriptor.getFileName()))),
                            (one, other) -> new Use(one.reads() || other.reads(), one.locks() || other.locks()));
                }
            }
        }
        return files;
    }

    private static boolean holdsLock(Path descriptorInfo) {
        try {
            return Files.readString(descriptorInfo).contains("\nlock:");
        } catch (IOException _) {
            return false;
        }
    }

    /** A program can read and write a mapped file after it has closed the file's descriptor. */
    private static List<String> mappedFiles(Path process) {
        try (Stream<String> lines = Files.lines(process.resolve("maps"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains("/"))
                    .map(line -> line.substring(line.indexOf('/')))
                    .distinct()
                    .collect(Collectors.toCollection(ArrayList::new));
        } catch (IOException | UncheckedIOException _) {
            // The process has ended or belongs to another user.
            return new ArrayList<>();
        }
    }

    private static List<Path> children(Path folder, String glob) {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder, glob)) {
            paths.forEach(found::add);
        } catch (IOException | DirectoryIteratorException _) {
            // The process has ended or belongs to another user, or this system has no such folder.
        }
        return found;
    }

    private static String targetOf(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) {
            return "";
        }
    }
}
