package org.nonos.mesh.capsule.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.nonos.mesh.capsule.wasi.ErrnoException.require;

import java.util.Arrays;
import org.nonos.mesh.capsule.RunFiles;

/** The {@code path_} functions of profile 2. */
record PathCalls(MemoryFileSystem files, OpenFileTable table, GuestMemory memory, VirtualClock clock) {
    private static final int FOLLOW_SYMLINK = 1;
    private static final int CREATE = 1;
    private static final int ONLY_DIRECTORY = 2;
    private static final int EXCLUSIVE = 4;
    private static final int TRUNCATE = 8;

    void call(String name, long[] args) {
        switch (name) {
            case "path_open" -> memory.putInt((int) args[8], open(args));
            case "path_create_directory" -> files.createDirectory(entry(args, 0, Rights.CREATE_DIRECTORY));
            case "path_remove_directory" -> files.removeDirectory(entry(args, 0, Rights.REMOVE_DIRECTORY));
            case "path_unlink_file" -> files.removeFile(entry(args, 0, Rights.UNLINK));
            case "path_rename" ->
                files.rename(entry(args, 0, Rights.RENAME_SOURCE), entry(args, 3, Rights.RENAME_TARGET));
            case "path_symlink" -> files.createSymlink(text(args, 0), entry(args, 2, Rights.SYMLINK));
            case "path_link" ->
                files.createHardLink(
                        lookUp(args, Rights.LINK_SOURCE, true).existing(), entry(args, 4, Rights.LINK_TARGET));
            case "path_readlink" ->
                memory.putInt((int) args[5], readLink(entry(args, 0, Rights.READLINK), (int) args[3], (int) args[4]));
            case "path_filestat_get" ->
                lookUp(args, Rights.PATH_STAT, true).existing().stat(memory, (int) args[4]);
            case "path_filestat_set_times" ->
                lookUp(args, Rights.PATH_SET_TIMES, true).existing().setTimes(args[4], args[5], (int) args[6], clock);
            default -> throw new ErrnoException(Errno.NOSYS);
        }
    }

    /** From three arguments: descriptor, address and length. */
    private ResolvedPath entry(long[] args, int first, long rights) {
        return ResolvedPath.of(table.get(args[first]).directory(rights), text(args, first + 1), false);
    }

    /** From the first four arguments: descriptor, {@code lookupflags}, address and length. */
    private ResolvedPath lookUp(long[] args, long rights, boolean mayFollow) {
        DirectoryInode start = table.get(args[0]).directory(rights);
        String path = text(args, 2);
        return ResolvedPath.of(start, path, mayFollow && ((args[1] & FOLLOW_SYMLINK) != 0 || path.endsWith("/")));
    }

    private String text(long[] args, int first) {
        int length = (int) args[first + 1];
        require(length != 0, Errno.NOENT);
        require(length > 0 && length <= RunFiles.MAX_PATH_BYTES, Errno.NAMETOOLONG);
        byte[] bytes = memory.read((int) args[first], length);
        String text = new String(bytes, UTF_8);
        require(Arrays.equals(bytes, text.getBytes(UTF_8)), Errno.ILSEQ);
        require(text.indexOf('\0') < 0, Errno.INVAL);
        return text;
    }

    private int readLink(ResolvedPath path, int address, int room) {
        if (path.existing() instanceof Inode.Symlink link && room > 0) {
            return memory.writeAtMost(address, room, link.target.getBytes(UTF_8));
        }
        throw new ErrnoException(Errno.INVAL);
    }

    private int open(long[] args) {
        boolean create = (args[4] & CREATE) != 0;
        boolean exclusive = create && (args[4] & EXCLUSIVE) != 0;
        boolean truncate = (args[4] & TRUNCATE) != 0;
        boolean onlyDirectory = (args[4] & ONLY_DIRECTORY) != 0;
        int flags = OpenFile.checkedFlags(args[7]);
        require(!(create && onlyDirectory), Errno.INVAL);
        table.requireRoom();
        ResolvedPath path = lookUp(
                args,
                Rights.OPEN | (create ? Rights.CREATE_FILE : 0) | (truncate ? Rights.PATH_SET_SIZE : 0),
                !exclusive);
        if (exclusive || (create && path.find() == null)) {
            files.createFile(path);
        }
        Inode inode = onlyDirectory ? path.existingDirectory() : path.existing();
        require(!(inode instanceof Inode.Symlink), Errno.LOOP);
        require(inode instanceof FileInode || !(create || truncate || (args[5] & Rights.WRITE) != 0), Errno.ISDIR);
        if (truncate && inode instanceof FileInode file) {
            file.resize(0);
            file.touch(clock);
        }
        OpenFile open = grant(inode, args[5], table.get(args[0]).inheritedRights);
        open.flags = flags;
        return table.add(open);
    }

    /** Only reading and writing must be asked for: toolchains disagree on the other rights. */
    private static OpenFile grant(Inode inode, long asked, long inherited) {
        if (inode instanceof DirectoryInode) {
            return new OpenFile(inode, Rights.OF_DIRECTORY & inherited, inherited);
        }
        long onRequest = (asked & Rights.WRITE) != 0 ? Rights.READ : Rights.READ | Rights.WRITING;
        return new OpenFile(inode, Rights.OF_FILE & inherited & (asked | ~onRequest), Rights.NONE);
    }
}
