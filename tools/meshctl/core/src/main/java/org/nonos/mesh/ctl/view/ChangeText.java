package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import org.nonos.mesh.admin.zone.ChangesJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.zone.ZoneVersion;

/** What an update did, in words. */
public final class ChangeText {

    private ChangeText() {}

    public static String of(int added, int changed, int removed) {
        return files(added) + " added, " + Sizes.count(changed) + " changed, " + Sizes.count(removed) + " removed";
    }

    public static String files(int count) {
        return Sizes.count(count, "file");
    }

    /** Of the answer to a share; nothing for a new link. */
    public static void print(ZoneJson shared, PrintStream out) {
        ChangesJson changes = shared.changes();
        if (changes != null && changes.identical()) {
            out.println("no file has changed");
        } else if (changes != null && !shared.version().equals(ZoneVersion.FIRST.toString())) {
            out.println(of(changes.added(), changes.changed(), changes.removed()));
        }
    }
}
