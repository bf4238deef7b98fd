package org.nonos.mesh.ctl;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.capsule.CapsuleCommand;
import org.nonos.mesh.ctl.command.fees.FeesCommand;
import org.nonos.mesh.ctl.command.fees.MarketCommand;
import org.nonos.mesh.ctl.command.network.CircuitsCommand;
import org.nonos.mesh.ctl.command.network.EventCommand;
import org.nonos.mesh.ctl.command.network.InviteCommand;
import org.nonos.mesh.ctl.command.network.JoinCommand;
import org.nonos.mesh.ctl.command.network.OverlayCommand;
import org.nonos.mesh.ctl.command.network.PeersCommand;
import org.nonos.mesh.ctl.command.network.StateCommand;
import org.nonos.mesh.ctl.command.network.TrustCommand;
import org.nonos.mesh.ctl.command.node.BackupCommands;
import org.nonos.mesh.ctl.command.node.ConfigCommand;
import org.nonos.mesh.ctl.command.node.DemoCommand;
import org.nonos.mesh.ctl.command.node.DoctorCommand;
import org.nonos.mesh.ctl.command.node.InitCommand;
import org.nonos.mesh.ctl.command.node.PageCommand;
import org.nonos.mesh.ctl.command.node.StatusCommand;
import org.nonos.mesh.ctl.command.node.UpCommand;
import org.nonos.mesh.ctl.command.proof.CeremonyCommand;
import org.nonos.mesh.ctl.command.proof.ProofCommand;
import org.nonos.mesh.ctl.command.proof.ReceiptCommand;
import org.nonos.mesh.ctl.command.proof.ReceiptsCommand;
import org.nonos.mesh.ctl.command.radio.BroadcastCommand;
import org.nonos.mesh.ctl.command.radio.RadioCommand;
import org.nonos.mesh.ctl.command.radio.ReceiveCommand;
import org.nonos.mesh.ctl.command.share.DenyCommand;
import org.nonos.mesh.ctl.command.share.FollowCommand;
import org.nonos.mesh.ctl.command.share.GetCommand;
import org.nonos.mesh.ctl.command.share.MirrorCommand;
import org.nonos.mesh.ctl.command.share.NameCommand;
import org.nonos.mesh.ctl.command.share.SeedCommand;
import org.nonos.mesh.ctl.command.share.ShareCommand;
import org.nonos.mesh.ctl.command.share.WithdrawCommand;
import org.nonos.mesh.ctl.command.share.ZoneCommand;
import org.nonos.mesh.ctl.command.site.ConnectCommand;
import org.nonos.mesh.ctl.command.site.ExposeCommand;
import org.nonos.mesh.ctl.command.site.OpenCommand;
import org.nonos.mesh.ctl.command.site.SshCommand;
import org.nonos.mesh.ctl.file.FileTrouble;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry: picks the command, turns failures into one sentence and a fixed exit status. */
@Command(
        name = "mesh",
        mixinStandardHelpOptions = true,
        versionProvider = MeshCtl.Version.class,
        description = "A node for a network without authorities.",
        footer = {
            "",
            "Exit status: 0 done, 1 the node could not do it, 64 wrong command line, 66 not found,",
            "69 no node answers, 75 link unreachable, 77 token refused,",
            "78 a data folder or setting is wrong."
        })
public final class MeshCtl {

    /** In the order of the help. */
    public static final List<Class<?>> COMMANDS = List.of(
            ShareCommand.class,
            GetCommand.class,
            OpenCommand.class,
            FollowCommand.class,
            WithdrawCommand.class,
            NameCommand.class,
            ZoneCommand.class,
            MirrorCommand.class,
            SeedCommand.class,
            DenyCommand.class,
            SshCommand.class,
            ConnectCommand.class,
            DemoCommand.class,
            UpCommand.class,
            InitCommand.class,
            StatusCommand.class,
            DoctorCommand.class,
            PeersCommand.class,
            CapsuleCommand.class,
            ReceiptsCommand.class,
            ReceiptCommand.class,
            ProofCommand.class,
            TrustCommand.class,
            CircuitsCommand.class,
            FeesCommand.class,
            MarketCommand.class,
            CeremonyCommand.class,
            ExposeCommand.class,
            StateCommand.class,
            EventCommand.class,
            InviteCommand.class,
            JoinCommand.class,
            RadioCommand.class,
            BroadcastCommand.class,
            ReceiveCommand.class,
            OverlayCommand.class,
            PageCommand.class,
            ConfigCommand.class,
            BackupCommands.Write.class,
            BackupCommands.Restore.class,
            BackupCommands.Identity.class,
            AutoComplete.GenerateCompletion.class,
            ManualCommand.class,
            TrainCommand.class);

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
        // JGit brings SLF4J, which would warn on standard error that nothing logs.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        // With the default of 16 KiB, the HTTP client takes longer over a download than the node does.
        System.setProperty("jdk.httpclient.bufsize", String.valueOf(256 * 1024));
        System.exit(run(args));
    }

    static int run(String... args) {
        CommandLine line = new CommandLine(new MeshCtl());
        needed(args).forEach(command -> line.addSubcommand(narrowed(command, args)));
        if (args.length > 0 && args[0].equals("ssh")) {
            SshCommand.passArguments(line);
        }
        line.setExitCodeExceptionMapper(e -> e instanceof CtlFailure failure ? failure.exitCode() : ExitCode.FAILED);
        line.setExecutionExceptionHandler((e, command, parsed) -> {
            PrintWriter err = command.getErr();
            err.println("error: " + sentence(e));
            err.flush();
            return e instanceof CtlFailure failure ? failure.exitCode() : ExitCode.FAILED;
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
            case CtlFailure refusal -> String.valueOf(refusal.getMessage());
            case IOException file -> FileTrouble.sentence(file);
            case UncheckedIOException file -> FileTrouble.sentence(Objects.requireNonNull(file.getCause()));
            default -> String.valueOf(e);
        };
    }
}
