package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.rollout.RolloutCodec;
import org.nonos.mesh.rollout.RolloutState;

/**
 * What a followed folder remembers between runs of the command, besides its files.
 *
 * @param release whether the folder follows a label that names capsules, and not a shared folder
 * @param required the names of which one must prove each release
 */
record FolderMemory(boolean release, List<String> required, RolloutState state) {
    private static final String FILE = "rollout";

    static FolderMemory read(FollowedFolder folder) throws IOException {
        Path file = folder.stateFile(FILE);
        if (!Files.exists(file)) {
            return new FolderMemory(false, List.of(), RolloutState.EMPTY);
        }
        ByteReader in = new ByteReader(Files.readAllBytes(file));
        FolderMemory stored =
                new FolderMemory(in.flag(), RolloutCodec.readText(in).lines().toList(), RolloutCodec.read(in));
        return in.finish(() -> stored)
                .asOptional()
                .orElseThrow(() -> new CtlFailure(
                        ExitCode.CONFIG,
                        file + " is damaged; delete it, and give the command again with all of its options"));
    }

    void write(FollowedFolder folder) throws IOException {
        ByteWriter out = new ByteWriter().u8(release ? 1 : 0);
        RolloutCodec.writeText(String.join("\n", required), out);
        RolloutCodec.write(state, out);
        DurableFiles.replace(folder.stateFile(FILE), out.toArray());
    }

    /** A quiet zone changes only the time of its last confirmation, which is no reason to wake a sleeping disk. */
    boolean differsFrom(FolderMemory other) {
        return release != other.release
                || !required.equals(other.required)
                || !state.seen().version().equals(other.state.seen().version())
                || state.seen().signedAtMillis() > other.state.seen().signedAtMillis()
                || !state.backlog().equals(other.state.backlog())
                || !state.running().equals(other.state.running());
    }
}
