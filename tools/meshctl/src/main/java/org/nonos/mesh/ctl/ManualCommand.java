package org.nonos.mesh.ctl;

import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** For packages: the help of all commands as a man page, so that the two cannot differ. */
@Command(name = "manual", hidden = true)
final class ManualCommand implements Runnable {
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        System.out.println(".TH MESH 1\n.SH NAME\nmesh \\- a node for a network without authorities");
        System.out.println("""
                .SH DESCRIPTION
                On your own computer, run mesh as yourself; \\fBmesh service install\\fR keeps your node running.
                The system service is for servers, and is used with \\fBsudo \\-u sovereign\\-mesh mesh\\fR.
                That account cannot read a private home folder.""");
        print(spec.root().commandLine());
    }

    private static void print(CommandLine command) {
        if (command.getCommandSpec().usageMessage().hidden()) {
            return;
        }
        System.out.println(".SH \"" + command.getCommandSpec().qualifiedName().toUpperCase(Locale.ROOT) + "\"\n.nf");
        command.setUsageHelpWidth(72)
                .getUsageMessage(CommandLine.Help.Ansi.OFF)
                .lines()
                .forEach(line ->
                        System.out.println("\\&" + line.replace("\\", "\\e").replace("-", "\\-")));
        System.out.println(".fi");
        command.getSubcommands().values().forEach(ManualCommand::print);
    }
}
