package org.nonos.mesh.ctl.autostart;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.login.Launch;

/** Derives what the service runs from the user's shell. */
public final class ShellLaunch {

    private static final Pattern SETTING = Pattern.compile(
            "MESH_(REALM(_?KEY_?FILE)?|CYCLE_?SECONDS|(CONNECTION|FEES|LOCAL|PROOF|GATEWAY|DISCOVERY|TRUST|ROUTING|GOSSIP|STATE)_.+)");

    private ShellLaunch() {}

    /** @throws CtlFailure if the environment has settings: without them the node might leave its realm, or Tor */
    public static Launch of(Path data, Map<String, String> environment) {
        String launcher = environment.get("SOVEREIGN_MESH_LAUNCHER");
        if (launcher == null) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "the service needs the mesh launcher; run mesh service install instead of starting the"
                            + " jar directly");
        }
        List<String> settings = environment.keySet().stream()
                .filter(SETTING.asMatchPredicate())
                .sorted()
                .toList();
        if (!settings.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "the service would run without this shell's " + String.join(", ", settings) + "; move settings to "
                            + data.resolve("mesh.properties") + ", and unset the variables");
        }
        return new Launch(
                Path.of(launcher), data.toAbsolutePath().normalize(), Path.of(System.getProperty("java.home")));
    }
}
