package org.nonos.mesh.ctl.run;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How another process starts a {@code mesh} command. */
public final class OwnCommand {
    private OwnCommand() {}

    /** The launcher, unless it is a batch file: cmd.exe would interpret the {@code &} and {@code %} of paths and links. */
    public static List<String> words() {
        String launcher = System.getenv("SOVEREIGN_MESH_LAUNCHER");
        if (launcher != null && !launcher.toLowerCase(Locale.ROOT).endsWith(".cmd")) {
            return List.of(launcher);
        }
        List<String> words = new ArrayList<>(List.of(NodeProcess.java()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> !flag.startsWith("-Xmx"))
                .forEach(words::add);
        Optional.ofNullable(System.getenv("MESH_NODE_JAR")).ifPresent(jar -> words.add("-Dmesh.node-jar=" + jar));
        words.addAll(List.of("-jar", System.getProperty("java.class.path")));
        return List.copyOf(words);
    }
}
