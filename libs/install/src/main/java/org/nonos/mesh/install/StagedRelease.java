package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.platform.file.FileSync;
import org.nonos.mesh.platform.file.FileTrees;

/** Compares a downloaded release with its listing, after a program may have run in it. */
record StagedRelease(Staging staging, FileListing listing) {

    private LocalTree tree() {
        return new LocalTree(staging.content(), staging, listing.unstamped(), new HashMap<>());
    }

    /** Reads every file, and returns whether all but the bytecode is as it was downloaded. Added files do not count. */
    boolean isIntact() throws IOException {
        LocalTree tree = tree();
        if (!FileTrees.isRealFolder(tree.root())) {
            return false;
        }
        for (Map.Entry<String, LocalTree.State> entry : tree.survey().entrySet()) {
            boolean intact = entry.getValue() == LocalTree.State.INTACT && !tree.lostExecutableBit(entry.getKey());
            if (!intact && !Bytecode.isAt(tree, entry.getKey())) {
                return false;
            }
        }
        return true;
    }

    /** Durably deletes what the program has added, and the bytecode that it has rewritten. */
    void removeAdditions() throws IOException {
        LocalTree tree = tree();
        Set<Path> changed = new HashSet<>();
        for (String name : staging.names()) {
            boolean foreign = !listing.entries().containsKey(name) || (Bytecode.matches(name) && !tree.isOurs(name));
            if (foreign && tree.has(name)) {
                Path path = tree.root().resolve(name);
                FileTrees.delete(path);
                changed.add(path.getParent());
            }
        }
        FileSync.all(changed);
    }
}
