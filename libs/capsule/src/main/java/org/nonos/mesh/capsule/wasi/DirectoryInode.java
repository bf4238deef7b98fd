package org.nonos.mesh.capsule.wasi;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A directory. Entries are listed in the order of their creation, and keep their positions while others are removed. */
final class DirectoryInode extends Inode {
    private final Map<String, Entry> byName = new HashMap<>();
    private final NavigableMap<Long, Entry> byPosition = new TreeMap<>();
    private @Nullable Consumer<DirectoryInode> loader;
    private @Nullable DirectoryInode parent;

    /** Positions 0 and 1 are those of . and .. */
    private long nextPosition = 2;

    record Entry(long position, String name, Inode inode) {}

    /** @param loader adds the first entries when they are needed, so that a run pays only for the directories that it uses */
    DirectoryInode(Creation creation, Consumer<DirectoryInode> loader) {
        super(DIRECTORY, creation);
        this.loader = loader;
    }

    private void load() {
        Consumer<DirectoryInode> pending = loader;
        loader = null;
        if (pending != null) {
            pending.accept(this);
        }
    }

    @Override
    void free() {
        parent = null;
    }

    @Nullable
    Inode find(String name) {
        load();
        Entry entry = byName.get(name);
        return entry == null ? null : entry.inode;
    }

    /** Replaces an entry of the same name. */
    void put(String name, Inode inode) {
        inode.addLinks(1);
        remove(name);
        Entry entry = new Entry(nextPosition++, name, inode);
        byName.put(name, entry);
        byPosition.put(entry.position, entry);
        if (inode instanceof DirectoryInode child) {
            child.parent = this;
        }
    }

    void remove(String name) {
        load();
        Entry entry = byName.remove(name);
        if (entry != null) {
            byPosition.remove(entry.position);
            entry.inode.addLinks(-1);
        }
    }

    /** Without . and .. */
    Collection<Entry> entries() {
        load();
        return byPosition.values();
    }

    /** The first entry at or after a position; null at the end. */
    @Nullable
    Entry entryFrom(long position) {
        load();
        if (position == 0) {
            return new Entry(0, ".", this);
        }
        if (position == 1) {
            return new Entry(1, "..", parent == null ? this : parent);
        }
        Map.Entry<Long, Entry> found = position < 0 ? null : byPosition.ceilingEntry(position);
        return found == null ? null : found.getValue();
    }

    boolean isWithin(Inode ancestor) {
        DirectoryInode at = this;
        while (at != null && at.number != ancestor.number) {
            at = at.parent;
        }
        return at != null;
    }
}
