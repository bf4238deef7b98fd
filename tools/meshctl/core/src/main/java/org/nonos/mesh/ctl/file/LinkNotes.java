package org.nonos.mesh.ctl.file;

import java.util.SortedMap;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;

/** Tells the user about symbolic links that may not work as they did where the folder was built. */
public final class LinkNotes {
    private static final int MAX_LISTED = 10;

    private LinkNotes() {}

    /** Lists the links that dangle, loop or leave their folder, given with their targets. */
    public static void leaving(SortedMap<String, String> links) {
        list(
                "note: these symbolic links lead to nothing inside the folder, so they depend on the machine that has it:",
                links);
    }

    /** Prints nothing if there are no links. */
    public static void list(String heading, SortedMap<String, String> links) {
        if (!links.isEmpty()) {
            System.err.println(heading);
        }
        links.entrySet().stream()
                .limit(MAX_LISTED)
                .forEach(it -> System.err.println("  " + PeerText.plain(it.getKey() + " -> " + it.getValue())));
        if (links.size() > MAX_LISTED) {
            System.err.println("  and " + Sizes.count(links.size() - MAX_LISTED) + " more");
        }
    }
}
