package org.nonos.mesh.apps.sharing.service.zone.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.nonos.mesh.platform.HostName;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.report.FollowerDetails;

/** Tells a data folder from its copies, so that the reports of a cloned server do not overwrite those of its original. */
final class Installation {

    private static final String FILE = "installation";
    private static final Path MACHINE_ID = Path.of("/etc/machine-id");

    private Installation() {}

    /** A copy of the folder gives its files a new time of birth, and the copy of a whole disk runs under another machine id or host name. */
    static long of(Path folder) {
        try {
            Path mark = folder.resolve(FILE);
            if (Files.notExists(mark)) {
                Files.createFile(mark);
            }
            String machine =
                    Files.isReadable(MACHINE_ID) ? Files.readString(MACHINE_ID).strip() : "";
            // A container has no machine id, and gets a new host name whenever it is made again.
            String text = Files.readAttributes(mark, BasicFileAttributes.class).creationTime()
                    + machine
                    + (machine.isEmpty() ? "" : HostName.get());
            return FollowerDetails.brief(Hashes.domain("installation", text.getBytes(UTF_8)));
        } catch (IOException _) {
            // A full disk must not end the start. The follows then keep the slots that they have.
            return 0;
        }
    }
}
