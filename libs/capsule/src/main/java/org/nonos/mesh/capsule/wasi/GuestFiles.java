package org.nonos.mesh.capsule.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.Hashes;

/** A module's open files in profile 1: its input, and its capsule's folder, read-only, as descriptor 3. Methods answer an {@link Errno}. */
final class GuestFiles {
    private static final int ROOT = 3;
    private static final int MOST_OPEN = 256;
    private static final int FOLDER = 3;
    private static final int FILE = 4;
    private static final int ONLY_FOLDER = 2;
    private static final long RIGHT_TO_WRITE = 1 << 6;

    private static final class Descriptor {
        final String path;
        final int type;
        final byte[] content;
        long position;

        Descriptor(String path, int type, byte[] content) {
            this.path = path;
            this.type = type;
            this.content = content;
        }
    }

    private final NavigableMap<String, byte[]> files;
    private final GuestMemory memory;
    private final Map<Integer, Descriptor> open = new HashMap<>();

    GuestFiles(NavigableMap<String, byte[]> files, byte[] input, GuestMemory memory) {
        this.files = files;
        this.memory = memory;
        for (int number = 0; number < ROOT; number++) {
            open.put(number, new Descriptor("", 0, number == 0 ? input : new byte[0]));
        }
        open.put(ROOT, new Descriptor("", FOLDER, new byte[0]));
    }

    /** A function whose first argument is a descriptor. */
    int call(String name, long[] args) {
        int number = (int) args[0];
        Descriptor it = open.get(number);
        if (it == null || name.startsWith("fd_prestat") && number != ROOT) {
            return Errno.BADF;
        }
        switch (name) {
            case "fd_close" -> open.remove(number);
            case "fd_prestat_get" -> memory.putLongs((int) args[1], 1L << Integer.SIZE);
            case "fd_prestat_dir_name" -> memory.write((int) args[1], new byte[] {'/'});
            case "fd_fdstat_get" -> memory.putLongs((int) args[1], it.type, -1, -1);
            case "fd_fdstat_set_flags", "fd_advise" -> {}
            case "fd_filestat_get" -> describe(it, (int) args[1]);
            case "fd_tell" -> memory.putLongs((int) args[1], it.position);
            default -> {
                return mayFail(name, it, args);
            }
        }
        return Errno.SUCCESS;
    }

    private int mayFail(String name, Descriptor it, long[] args) {
        return switch (name) {
            case "fd_read" -> read(it, (int) args[1], (int) args[2], (int) args[3]);
            case "fd_pread" -> {
                Descriptor once = new Descriptor(it.path, it.type, it.content);
                once.position = args[3];
                yield read(once, (int) args[1], (int) args[2], (int) args[4]);
            }
            case "fd_seek" -> seek(it, args[1], (int) args[2], (int) args[3]);
            case "fd_readdir" -> list(it, (int) args[1], (int) args[2], args[3], (int) args[4]);
            case "path_filestat_get" ->
                find(it, args).map(found -> describe(found, (int) args[4])).orElse(Errno.NOENT);
            case "path_open" ->
                (args[4] & ~ONLY_FOLDER) != 0 || (args[5] & RIGHT_TO_WRITE) != 0
                        ? Errno.ROFS
                        : find(it, args)
                                .map(found -> open(found, args[4] != 0, (int) args[8]))
                                .orElse(Errno.NOENT);
            case "path_readlink" -> Errno.INVAL;
            default -> Errno.ROFS;
        };
    }

    private int describe(Descriptor it, int at) {
        memory.putLongs(at, 0, inode(it.path), it.type, 1, it.content.length, 0, 0, 0);
        return Errno.SUCCESS;
    }

    private static long inode(String path) {
        return Hashes.sha256(path.getBytes(UTF_8)).start();
    }

    private int read(Descriptor it, int vectors, int count, int result) {
        if (it.type == FOLDER || it.position < 0) {
            return it.type == FOLDER ? Errno.ISDIR : Errno.INVAL;
        }
        long before = it.position;
        for (int i = 0; i < count && it.position < it.content.length; i++) {
            ByteBuffer vector = memory.struct(vectors + Long.BYTES * i, Long.BYTES);
            int at = vector.getInt();
            long end = Math.min(it.content.length, it.position + Integer.toUnsignedLong(vector.getInt()));
            memory.write(at, Arrays.copyOfRange(it.content, (int) it.position, (int) end));
            it.position = end;
        }
        memory.putInt(result, (int) (it.position - before));
        return Errno.SUCCESS;
    }

    private int seek(Descriptor it, long offset, int whence, int result) {
        long to = offset + (whence == 0 ? 0 : whence == 1 ? it.position : it.content.length);
        if (to < 0) {
            return Errno.INVAL;
        }
        it.position = to;
        memory.putLongs(result, to);
        return Errno.SUCCESS;
    }

    private int open(Descriptor found, boolean onlyFolder, int result) {
        if (onlyFolder && found.type != FOLDER) {
            return Errno.NOTDIR;
        }
        for (int number = ROOT + 1; number < MOST_OPEN; number++) {
            if (open.putIfAbsent(number, found) == null) {
                memory.putInt(result, number);
                return Errno.SUCCESS;
            }
        }
        return Errno.MFILE;
    }

    /** Paths are keys of a map, so none leads out. */
    private Optional<Descriptor> find(Descriptor from, long[] args) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part :
                (from.path + "/" + new String(memory.read((int) args[2], (int) args[3]), UTF_8)).split("/")) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        String path = String.join("/", parts);
        byte[] content = files.get(path);
        if (content != null) {
            return Optional.of(new Descriptor(path, FILE, content));
        }
        return path.isEmpty() || !below(path).isEmpty()
                ? Optional.of(new Descriptor(path, FOLDER, new byte[0]))
                : Optional.empty();
    }

    private Map<String, byte[]> below(String folder) {
        return folder.isEmpty() ? files : files.subMap(folder + '/', folder + (char) ('/' + 1));
    }

    private int list(Descriptor folder, int at, int room, long cookie, int result) {
        if (folder.type != FOLDER) {
            return Errno.NOTDIR;
        }
        String prefix = folder.path.isEmpty() ? "" : folder.path + "/";
        List<String> names = below(folder.path).keySet().stream()
                .map(path -> path.substring(prefix.length()).split("/", 2)[0])
                .distinct()
                .toList();
        int used = 0;
        for (int i = Math.clamp(cookie, 0, names.size()); i < names.size() && used < room; i++) {
            String path = prefix + names.get(i);
            int type = files.containsKey(path) ? FILE : FOLDER;
            used += memory.writeAtMost(
                    at + used, room - used, DescriptorCalls.dirent(i + 1L, inode(path), type, names.get(i)));
        }
        memory.putInt(result, used);
        return Errno.SUCCESS;
    }
}
