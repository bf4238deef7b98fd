package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.platform.process.Processes;
import org.nonos.mesh.platform.process.UserShell;

/**
 * The local user's command for {@code follow --exec}. The shell gets its text unchanged, and all other values are environment variables.
 *
 * @param quiet whether the command's standard output is discarded, so that it does not mix with JSON
 */
public record UpdateHook(String command, boolean quiet) {

    /** Runs the command unless it has succeeded since the folder last changed. A crash or a failure therefore repeats it. */
    public void runIfDue(FollowedFolder folder, ReadJson read, Optional<CapsuleJson> capsule)
            throws IOException, InterruptedException {
        if (folder.isAcknowledged()) {
            return;
        }
        ProcessBuilder builder = UserShell.command(command)
                .redirectOutput(quiet ? ProcessBuilder.Redirect.DISCARD : ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        Map<String, String> environment = builder.environment();
        environment.put("MESH_OUTPUT", folder.root().toString());
        environment.put("MESH_ZONE_VERSION", String.valueOf(read.version()));
        environment.put("MESH_CAPSULE_ID", capsule.map(CapsuleJson::capsuleId).orElse(""));
        environment.put(
                "MESH_CAPSULE_NAME",
                PeerText.plain(capsule.map(CapsuleJson::name).orElse("")));
        environment.put(
                "MESH_CAPSULE_VERSION",
                PeerText.plain(capsule.map(CapsuleJson::version).orElse("")));
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            int status = process.waitFor();
            if (status != 0) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        "the folder has the new version, but the command of --exec ended with status " + status
                                + "; the next round runs it again");
            }
        } finally {
            Processes.terminate(process);
        }
        folder.acknowledge();
    }
}
