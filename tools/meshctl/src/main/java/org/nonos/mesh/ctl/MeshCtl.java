package org.nonos.mesh.ctl;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.site.SshCommand;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.install.InstallFailure;
import org.nonos.mesh.install.InstallNotes;
import org.nonos.mesh.platform.login.ServiceFailure;
import org.nonos.mesh.platform.process.Processes;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The entry: picks the command, turns failures into one sentence and a fixed exit status. */
@Command(
        name = "mesh",
        mixinStandardHelpOptions = true,
        versionProvider = MeshCtl.Version.class,
        description = {
            "Ships a folder to your servers, over a network without a central authority.",
            "Each machine runs a node (mesh up). You publish, and each server follows:",
            "",
            "    you$    mesh capsule publish app/ --as stable.app",
            "    server$ mesh name add app LINK",
            "    server$ mesh follow stable.app -o app --keep",
            "",
            "The first command prints LINK. Run mesh demo to see this on one machine.",
            ""
        },
        commandListHeading = "",
        footer = {
            "",
            "Run mesh help COMMAND to see the options of a command.",
            "",
            "Exit status:",
            "  0    The command succeeded.",
            "  1    The operation failed.",
            "  64   The command line is invalid.",
            "  65   A required proof or approval is missing or does not fit.",
            "  66   The capsule, name, link or file was not found.",
            "  69   No node answers.",
            "  70   The build failed, or an internal error stopped the node.",
            "  75   The link is unreachable, or the result is not known yet. Try again.",
            "  77   The token or the realm key was refused.",
            "  78   The data folder or a setting is wrong.",
            "  125  The node stopped the program of mesh capsule run."
        })
public final class MeshCtl {

    /** In the order of the help. */
    public static final List<Class<?>> COMMANDS = CommandGroup.ALL.stream()
            .flatMap(group -> group.commands().stream())
            .toList();

    private MeshCtl() {}

    /** From the jar's manifest. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = MeshCtl.class.getPackage().getImplementationVersion();
            return new String[] {"mesh " + Objects.requireNonNullElse(version, "(not packaged)")};
        }
    }

    public static void main(String[] args) {
        Processes.initialize();
        // picocli would otherwise open every jar to look for Groovy.
        System.setProperty("picocli.disable.closures", "true");
        // JGit brings SLF4J, which would warn on standard error that nothing logs.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        // With the default of 16 KiB, the HTTP client takes longer over a download than the node does.
        System.setProperty("jdk.httpclient.bufsize", String.valueOf(256 * 1024));
        System.exit(run(args));
    }

    /**
     * Runs one command in this JVM and returns its exit status. It uses the current {@code System.in}, {@code out} and
     * {@code err}, and keeps nothing for the next call. Interrupting the thread ends a command that waits for the node.
     * The commands {@code up}, {@code demo}, {@code ssh} and {@code connect} need a process of their own.
     */
    public static int run(String... args) {
        InstallNotes.sendTo(note -> System.err.println(note));
        CommandLine line = new CommandLine(new MeshCtl());
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::render);
        needed(args).forEach(command -> line.addSubcommand(narrowed(command, args)));
        if (args.length > 0 && args[0].equals("ssh")) {
            SshCommand.passArguments(line);
        }
        if (args.length > 0 && args[0].equals("desktop")) {
            // A web page chooses these arguments.
            line.setExpandAtFiles(false);
        }
        line.setExitCodeExceptionMapper(ExitCode::of);
        line.setExecutionExceptionHandler((e, command, parsed) -> {
            PrintWriter err = command.getErr();
            err.println("error: " + sentence(e));
            err.flush();
            return ExitCode.of(e);
        });
        line.setParameterExceptionHandler((e, words) -> {
            PrintWriter err = e.getCommandLine().getErr();
            if (!words[0].startsWith("-") && e.getCommandLine().getParent() == null) {
                err.println("error: there is no command \"" + words[0] + "\"; mesh --help lists them");
            } else {
                err.println("error: " + e.getMessage());
                err.println("See " + e.getCommandLine().getCommandSpec().qualifiedName() + " --help");
            }
            err.flush();
            return ExitCode.USAGE;
        });
        if (args.length == 0) {
            line.usage(System.out);
            return ExitCode.USAGE;
        }
        return line.execute(args);
    }

    /** Reading the options of all commands takes longer than most of them run, so only those that describe all get all. */
    private static List<Class<?>> needed(String[] args) {
        List<Class<?>> named = COMMANDS.stream()
                .filter(command -> command != ManualCommand.class && command != AutoComplete.GenerateCompletion.class)
                .filter(command -> args.length > 0
                        && command.getAnnotation(Command.class).name().equals(args[0]))
                .toList();
        return named.isEmpty() ? COMMANDS : named;
    }

    /** Likewise within a command whose subcommands are classes. */
    private static CommandLine narrowed(Class<?> command, String[] args) {
        Command group = command.getAnnotation(Command.class);
        return Stream.of(group.subcommands())
                .filter(sub -> args.length > 1
                        && args[0].equals(group.name())
                        && args[1].equals(sub.getAnnotation(Command.class).name()))
                .findFirst()
                .map(sub ->
                        new CommandLine(CommandLine.Model.CommandSpec.create().name(group.name())).addSubcommand(sub))
                .orElseGet(() -> new CommandLine(command));
    }

    /** Anything but a refusal or a file is a mistake of this program, whose name helps to report it. */
    private static String sentence(Exception e) {
        return switch (e) {
            case CtlFailure _, InstallFailure _, ServiceFailure _ -> String.valueOf(e.getMessage());
            case IOException file -> FileTrouble.sentence(file);
            case UncheckedIOException file -> FileTrouble.sentence(Objects.requireNonNull(file.getCause()));
            case InterruptedException _ -> "interrupted";
            default -> String.valueOf(e);
        };
    }
}
