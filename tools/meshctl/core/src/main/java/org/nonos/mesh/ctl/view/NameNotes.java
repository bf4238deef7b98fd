package org.nonos.mesh.ctl.view;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.NameRules;
import org.nonos.mesh.platform.name.Substitute;
import org.nonos.mesh.zone.ZoneEntry;

/** Tells senders and readers of names that a disk cannot hold. */
public final class NameNotes {
    private static final int MAX_WARNINGS = 10;

    private NameNotes() {}

    public static void warnSender(Stream<String> paths) {
        List<Substitute> found = new ArrayList<>();
        paths.sorted(ZoneEntry.PATH_ORDER).forEach(new NameMapping(NameRules.PORTABLE, found::add)::next);
        if (!found.isEmpty()) {
            System.err.println(
                    "warning: readers on Windows or macOS, or with a USB stick, may get these under other names; rename them to avoid that:");
            found.stream()
                    .limit(MAX_WARNINGS)
                    .forEach(it -> System.err.println("  " + PeerText.plain(it.path()) + " ("
                            + it.reason().text() + ")"));
            if (found.size() > MAX_WARNINGS) {
                System.err.println("  and " + Sizes.count(found.size() - MAX_WARNINGS) + " more");
            }
        }
    }
}
