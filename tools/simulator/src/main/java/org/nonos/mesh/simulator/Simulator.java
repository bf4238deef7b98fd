package org.nonos.mesh.simulator;

import org.nonos.mesh.simulator.mesh.CrowdCommand;
import org.nonos.mesh.simulator.mesh.FeesCommand;
import org.nonos.mesh.simulator.mesh.MeshCommand;
import org.nonos.mesh.simulator.mesh.TrafficCommand;
import org.nonos.mesh.simulator.mesh.ValleyCommand;
import org.nonos.mesh.simulator.paths.PathsCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line of the simulator. */
@Command(
        name = "simulator",
        mixinStandardHelpOptions = true,
        subcommands = {
            MeshCommand.class,
            TrafficCommand.class,
            CrowdCommand.class,
            FeesCommand.class,
            ValleyCommand.class,
            PathsCommand.class
        },
        description = "Runs the mesh's real protocol code on meshes in memory.")
public final class Simulator {

    private Simulator() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new Simulator()).execute(args));
    }
}
