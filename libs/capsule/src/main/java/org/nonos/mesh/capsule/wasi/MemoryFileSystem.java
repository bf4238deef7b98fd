package org.nonos.mesh.capsule.wasi;

import static org.nonos.mesh.capsule.wasi.ErrnoException.require;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.nonos.mesh.capsule.RunFiles;

/** The files of one run: a private, writable view of the capsule's folder, with {@code /in}, {@code /out} and {@code /tmp} added. */
final class MemoryFileSystem {
    static final String INPUT = "in";
    static final String OUTPUT = "out";
    private static final int MAX_NEW_ENTRIES = 10_000;

    final DirectoryInode root;
    private final VirtualClock clock;
    private final long startNanos;
    private final Quota space;
    private final Quota entries = new Quota(MAX_NEW_ENTRIES);
    private long inodes;

    /** @param capsule by path; that of a folder ends in a slash */
    MemoryFileSystem(NavigableMap<String, byte[]> capsule, RunFiles inputs, long spaceBytes, VirtualClock clock) {
        this.clock = clock;
        this.startNanos = clock.peek();
        this.space = new Quota(spaceBytes);
        this.root = view(capsule, "");
        root.addLinks(1);
        if (!inputs.isEmpty()) {
            root.put(INPUT, view(inputs.entries(), ""));
        }
        for (String name : List.of(OUTPUT, "tmp")) {
            if (root.find(name) == null) {
                root.put(name, new DirectoryInode(atStart(), _ -> {}));
            }
        }
    }

    private DirectoryInode view(NavigableMap<String, byte[]> files, String prefix) {
        return new DirectoryInode(atStart(), directory -> load(directory, files, prefix));
    }

    private void load(DirectoryInode directory, NavigableMap<String, byte[]> files, String prefix) {
        Map.Entry<String, byte[]> next = files.higherEntry(prefix);
        while (next != null && next.getKey().startsWith(prefix)) {
            String path = next.getKey();
            int slash = path.indexOf('/', prefix.length());
            String name = path.substring(prefix.length(), slash < 0 ? path.length() : slash);
            if (!name.isEmpty() && !name.equals(".")) {
                directory.put(
                        name,
                        slash < 0
                                ? initialFile(Inode.REGULAR_FILE, next.getValue())
                                : view(files, prefix + name + '/'));
            }
            next = slash < 0 ? files.higherEntry(path) : files.ceilingEntry(prefix + name + (char) ('/' + 1));
        }
    }

    /** For an inode that exists when the run begins. */
    Inode.Creation atStart() {
        return new Inode.Creation(++inodes, startNanos);
    }

    private Inode.Creation now() {
        return new Inode.Creation(++inodes, clock.read());
    }

    FileInode initialFile(int type, byte[] content) {
        return new FileInode(type, atStart(), content, space);
    }

    void createFile(ResolvedPath path) {
        link(path, new FileInode(Inode.REGULAR_FILE, now(), new byte[0], space));
    }

    void createDirectory(ResolvedPath path) {
        link(path, new DirectoryInode(now(), _ -> {}));
    }

    void createSymlink(String target, ResolvedPath path) {
        require(!target.startsWith("/"), Errno.PERM);
        link(path, new Inode.Symlink(now(), target));
    }

    void createHardLink(Inode inode, ResolvedPath path) {
        require(!(inode instanceof DirectoryInode), Errno.PERM);
        link(path, inode);
    }

    private void link(ResolvedPath path, Inode inode) {
        require(path.find() == null, Errno.EXIST);
        require(path.directory().isLinked() && (!path.trailingSlash() || inode instanceof DirectoryInode), Errno.NOENT);
        entries.take(1);
        path.directory().put(path.name(), inode);
        path.directory().touch(clock);
    }

    void removeFile(ResolvedPath path) {
        require(!(path.existing() instanceof DirectoryInode), Errno.ISDIR);
        unlink(path);
    }

    void removeDirectory(ResolvedPath path) {
        require(!path.isDot(), Errno.INVAL);
        require(path.existingDirectory().entries().isEmpty(), Errno.NOTEMPTY);
        unlink(path);
    }

    private void unlink(ResolvedPath path) {
        entries.take(-1);
        path.directory().remove(path.name());
        path.directory().touch(clock);
    }

    void rename(ResolvedPath from, ResolvedPath to) {
        Inode moved = from.existing();
        require(!from.isDot() && !to.isDot() && !to.directory().isWithin(moved), Errno.INVAL);
        require(to.directory().isLinked(), Errno.NOENT);
        require(!to.trailingSlash() || moved instanceof DirectoryInode, Errno.NOTDIR);
        Inode replaced = to.find();
        if (moved.equals(replaced)) {
            return;
        }
        if (replaced != null && moved instanceof DirectoryInode) {
            removeDirectory(to);
        } else if (replaced != null) {
            removeFile(to);
        }
        to.directory().put(to.name(), moved);
        from.directory().remove(from.name());
        to.directory().touch(clock);
        from.directory().touch(clock);
    }
}
