package org.nonos.mesh.ctl.command.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Names the capsule of a site. Its name decides whose address it takes over, so each folder gets a name of its own. */
record SiteName(NodeClient client, Bytes32 folder) {

    static SiteName of(NodeClient client, Path folder) throws IOException {
        return new SiteName(client, Hashes.sha256(folder.toRealPath().toString().getBytes(UTF_8)));
    }

    /** For a name that the user chose. */
    String take(String name) {
        claim(name, true);
        return name;
    }

    /** The folder's own name, numbered if other folders have it. */
    String choose(String name) {
        String stem = name.replaceFirst("(\\.folder)?\\.zip$", "");
        String chosen = name;
        for (int number = 2; !claim(chosen, false); number++) {
            chosen = fitted(stem, "-" + number + FolderCapsule.ENDING);
        }
        if (!chosen.equals(name)) {
            System.err.println("naming the capsule \"" + chosen + "\", since another folder was published as \"" + name
                    + "\"; if this is a new version of that site, publish it with --name \"" + stem + "\"");
        }
        return chosen;
    }

    private static String fitted(String stem, String ending) {
        return (stem + ending).getBytes(UTF_8).length <= CapsuleDescription.MAX_NAME_BYTES
                ? stem + ending
                : fitted(stem.substring(0, stem.offsetByCodePoints(stem.length(), -1)), ending);
    }

    private boolean claim(String name, boolean replace) {
        try {
            client.send(RunApi.claimSiteName(name, folder.hex(), replace));
            return true;
        } catch (NodeRefusal e) {
            // A publish token may not make this call.
            boolean unavailable = e.exitCode() == ExitCode.DENIED;
            if (!unavailable && !NodeRefusal.hasCode(e, RefusalCode.NAME_TAKEN)) {
                throw e;
            }
            return unavailable;
        }
    }
}
