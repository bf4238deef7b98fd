package org.nonos.mesh.capsule.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.nonos.mesh.capsule.wasi.ErrnoException.require;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a path leads: a name in a directory, which need not exist.
 *
 * @param name {@code .} for the directory itself
 */
record ResolvedPath(DirectoryInode directory, String name, boolean trailingSlash) {
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_SYMLINKS = 32;

    /**
     * Neither the path nor a symbolic link in it may lead above {@code start}.
     *
     * @param follow whether a symbolic link in the last part is followed
     */
    static ResolvedPath of(DirectoryInode start, String path, boolean follow) {
        Deque<DirectoryInode> ancestors = new ArrayDeque<>(List.of(start));
        Deque<String> parts = new ArrayDeque<>(parts(path));
        boolean trailingSlash = path.endsWith("/");
        int symlinks = 0;
        while (!parts.isEmpty()) {
            String name = parts.pop();
            require(name.getBytes(UTF_8).length <= MAX_NAME_BYTES, Errno.NAMETOOLONG);
            ResolvedPath step = new ResolvedPath(ancestors.getFirst(), name, trailingSlash);
            if (name.equals("..")) {
                ancestors.pop();
                require(!ancestors.isEmpty(), Errno.NOTCAPABLE);
            } else if (step.find() instanceof Inode.Symlink link && (follow || !parts.isEmpty())) {
                require(++symlinks <= MAX_SYMLINKS, Errno.LOOP);
                trailingSlash |= parts.isEmpty() && link.target.endsWith("/");
                parts(link.target).reversed().forEach(parts::push);
            } else if (parts.isEmpty()) {
                return step;
            } else if (!step.isDot()) {
                ancestors.push(step.existingDirectory());
            }
        }
        return new ResolvedPath(ancestors.getFirst(), ".", trailingSlash);
    }

    private static List<String> parts(String path) {
        require(!path.startsWith("/"), Errno.NOTCAPABLE);
        return List.of(path.split("/+"));
    }

    boolean isDot() {
        return name.equals(".");
    }

    @Nullable
    Inode find() {
        return isDot() ? directory : directory.find(name);
    }

    Inode existing() {
        Inode inode = find();
        if (inode == null) {
            throw new ErrnoException(Errno.NOENT);
        }
        require(!trailingSlash || inode instanceof DirectoryInode, Errno.NOTDIR);
        return inode;
    }

    DirectoryInode existingDirectory() {
        if (existing() instanceof DirectoryInode found) {
            return found;
        }
        throw new ErrnoException(Errno.NOTDIR);
    }
}
