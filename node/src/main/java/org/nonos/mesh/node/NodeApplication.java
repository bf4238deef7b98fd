package org.nonos.mesh.node;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.kit.boot.MeshApplication;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.platform.process.Processes;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts a node. Everything it is comes from the six services' auto-configurations. */
@SpringBootConfiguration
@EnableAutoConfiguration
public class NodeApplication {

    private static final String DATA_OPTION = "--mesh.data-dir=";

    public static void main(String[] args) {
        Processes.initialize(Stream.of(args)
                .filter(it -> it.startsWith(DATA_OPTION))
                .map(it -> Path.of(it.substring(DATA_OPTION.length())))
                .toList());
        if (Boolean.getBoolean("node.exit-with-input")) {
            Thread.ofPlatform().daemon().name("mesh-parent-watch").start(NodeApplication::exitWithInput);
        }
        String lockFile = System.getProperty("node.exit-when-unlocked");
        if (lockFile != null) {
            Thread.ofPlatform().daemon().name("mesh-command-watch").start(() -> CommandWatch.run(Path.of(lockFile)));
        }
        ConfigurableApplicationContext node = MeshApplication.run(NodeApplication.class, List.of(Layer.values()), args);
        JobSupervisor.start(node.getBean(MeshProperties.class).home());
    }

    /** A temporary node has nothing to save, and must not outlive the command that holds its standard input. */
    private static void exitWithInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // A broken pipe means the same.
        }
        Runtime.getRuntime().halt(0);
    }
}
