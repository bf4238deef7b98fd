package org.nonos.mesh.capsule.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.nonos.mesh.capsule.wasi.ErrnoException.require;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** The {@code fd_} functions of profile 2. */
record DescriptorCalls(OpenFileTable table, GuestMemory memory, VirtualClock clock) {
    private static final int MAX_VECTORS = 1_024;
    private static final int LAST_ADVICE = 5;
    private static final int DIRENT_BYTES = 24;
    private static final byte[] ROOT_NAME = {'/'};

    private record Vector(int address, int length) {}

    void call(String name, long[] args) {
        OpenFile open = table.get(args[0]);
        switch (name) {
            case "fd_close" -> table.close((int) args[0]);
            case "fd_renumber" -> table.renumber((int) args[0], (int) args[1]);
            case "fd_sync" -> open.require(Rights.SYNC);
            case "fd_datasync" -> open.require(Rights.DATASYNC);
            case "fd_prestat_get" -> {
                require(open.preopened, Errno.BADF);
                memory.putLongs((int) args[1], (long) ROOT_NAME.length << Integer.SIZE);
            }
            case "fd_prestat_dir_name" -> {
                require(open.preopened, Errno.BADF);
                require((int) args[2] != 0, Errno.NAMETOOLONG);
                memory.write((int) args[1], ROOT_NAME);
            }
            case "fd_fdstat_get" ->
                memory.putLongs(
                        (int) args[1], open.inode.type | open.flags << Short.SIZE, open.rights, open.inheritedRights);
            case "fd_fdstat_set_flags" -> open.require(Rights.SET_FLAGS).flags = OpenFile.checkedFlags(args[1]);
            case "fd_fdstat_set_rights" -> {
                require((args[1] & ~open.rights) == 0 && (args[2] & ~open.inheritedRights) == 0, Errno.NOTCAPABLE);
                open.rights = args[1];
                open.inheritedRights = args[2];
            }
            case "fd_filestat_get" -> open.require(Rights.STAT).inode.stat(memory, (int) args[1]);
            case "fd_filestat_set_times" ->
                open.require(Rights.SET_TIMES).inode.setTimes(args[1], args[2], (int) args[3], clock);
            case "fd_readdir" ->
                memory.putInt(
                        (int) args[4], list(open.directory(Rights.READDIR), (int) args[1], (int) args[2], args[3]));
            default -> callOnContent(name, open, args);
        }
    }

    private void callOnContent(String name, OpenFile open, long[] args) {
        switch (name) {
            case "fd_read" -> {
                int count = read(open.file(Rights.READ), open.position, vectors(args));
                open.position += count;
                memory.putInt((int) args[3], count);
            }
            case "fd_write" -> memory.putInt((int) args[3], write(open, vectors(args)));
            case "fd_pread" ->
                memory.putInt((int) args[4], read(open.file(Rights.READ | Rights.SEEK), args[3], vectors(args)));
            case "fd_pwrite" ->
                memory.putInt((int) args[4], writeAt(open.file(Rights.WRITE | Rights.SEEK), args[3], vectors(args)));
            case "fd_seek" -> memory.putLongs((int) args[3], seek(open, args[1], (int) args[2]));
            case "fd_tell" -> {
                open.file(Rights.TELL);
                memory.putLongs((int) args[1], open.position);
            }
            case "fd_advise" -> {
                open.file(Rights.ADVISE);
                require(args[3] >= 0 && args[3] <= LAST_ADVICE, Errno.INVAL);
            }
            case "fd_allocate" -> open.file(Rights.ALLOCATE).allocate(args[1], args[2]);
            case "fd_filestat_set_size" -> {
                open.file(Rights.SET_SIZE).resize(args[1]);
                open.inode.touch(clock);
            }
            default -> throw new ErrnoException(Errno.NOSYS);
        }
    }

    /** The buffers that the second and third argument name, without empty ones. */
    private List<Vector> vectors(long[] args) {
        require(args[2] >= 0 && args[2] <= MAX_VECTORS, Errno.INVAL);
        List<Vector> vectors = new ArrayList<>();
        for (int i = 0; i < args[2]; i++) {
            ByteBuffer fields = memory.struct((int) args[1] + Long.BYTES * i, Long.BYTES);
            Vector vector = new Vector(fields.getInt(), fields.getInt());
            if (vector.length != 0) {
                vectors.add(vector);
            }
        }
        return vectors;
    }

    private int read(FileInode file, long position, List<Vector> vectors) {
        require(position >= 0, Errno.INVAL);
        int done = 0;
        for (Vector vector : vectors) {
            byte[] bytes = file.read(position + done, Integer.toUnsignedLong(vector.length));
            if (bytes.length == 0) {
                break;
            }
            memory.write(vector.address, bytes);
            done += bytes.length;
        }
        return done;
    }

    private int write(OpenFile open, List<Vector> vectors) {
        if (open.require(Rights.WRITE).inode instanceof Inode.Pipe pipe) {
            int done = 0;
            for (Vector vector : vectors) {
                pipe.sink.write(vector.address, vector.length);
                done += vector.length;
            }
            return done;
        }
        long position = open.appends() ? open.inode.size() : open.position;
        int count = writeAt(open.file(Rights.WRITE), position, vectors);
        open.position = position + count;
        return count;
    }

    /** Writes all or nothing. */
    private int writeAt(FileInode file, long position, List<Vector> vectors) {
        if (vectors.isEmpty()) {
            return 0;
        }
        file.allocate(
                position,
                vectors.stream()
                        .mapToLong(it -> Integer.toUnsignedLong(it.length))
                        .sum());
        int done = 0;
        for (Vector vector : vectors) {
            file.write(position + done, memory, vector.address, vector.length);
            done += vector.length;
        }
        file.touch(clock);
        return done;
    }

    private static long seek(OpenFile open, long offset, int whence) {
        FileInode file = open.file(Rights.SEEK);
        long origin = switch (whence) {
            case 0 -> 0;
            case 1 -> open.position;
            case 2 -> file.size();
            default -> throw new ErrnoException(Errno.INVAL);
        };
        require(origin + offset >= 0, Errno.INVAL);
        open.position = origin + offset;
        return open.position;
    }

    private int list(DirectoryInode directory, int address, int room, long cookie) {
        int used = 0;
        DirectoryInode.Entry entry = directory.entryFrom(cookie);
        while (entry != null && used < room) {
            long next = entry.position() + 1;
            used += memory.writeAtMost(
                    address + used, room - used, dirent(next, entry.inode().number, entry.inode().type, entry.name()));
            entry = directory.entryFrom(next);
        }
        return used;
    }

    /** An entry of a listing. One that is cut off at the end of the buffer tells the module to ask again. */
    static byte[] dirent(long nextCookie, long inode, int type, String name) {
        byte[] bytes = name.getBytes(UTF_8);
        return ByteBuffer.allocate(DIRENT_BYTES + bytes.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(nextCookie)
                .putLong(inode)
                .putInt(bytes.length)
                .putInt(type)
                .put(bytes)
                .array();
    }
}
