package org.nonos.mesh.ctl;

import java.util.List;
import org.nonos.mesh.ctl.command.approval.ApprovalCommand;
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
import org.nonos.mesh.ctl.command.node.DesktopCommand;
import org.nonos.mesh.ctl.command.node.DoctorCommand;
import org.nonos.mesh.ctl.command.node.InitCommand;
import org.nonos.mesh.ctl.command.node.PageCommand;
import org.nonos.mesh.ctl.command.node.StatusCommand;
import org.nonos.mesh.ctl.command.node.UpCommand;
import org.nonos.mesh.ctl.command.node.UserServiceCommand;
import org.nonos.mesh.ctl.command.proof.CeremonyCommand;
import org.nonos.mesh.ctl.command.proof.ProofCommand;
import org.nonos.mesh.ctl.command.proof.ReceiptCommand;
import org.nonos.mesh.ctl.command.proof.ReceiptsCommand;
import org.nonos.mesh.ctl.command.radio.BroadcastCommand;
import org.nonos.mesh.ctl.command.radio.RadioCommand;
import org.nonos.mesh.ctl.command.radio.ReceiveCommand;
import org.nonos.mesh.ctl.command.rollout.RolloutCommand;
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
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;

/** The commands of one job, under one heading of the help. */
record CommandGroup(String heading, List<Class<?>> commands) {

    /** Every command, in the order of the help. */
    static final List<CommandGroup> ALL = List.of(
            of(
                    "Shipping a folder to servers",
                    CapsuleCommand.class,
                    FollowCommand.class,
                    RolloutCommand.class,
                    ApprovalCommand.class,
                    SeedCommand.class),
            of(
                    "Running a node and sharing files",
                    UpCommand.class,
                    ShareCommand.class,
                    GetCommand.class,
                    OpenCommand.class,
                    WithdrawCommand.class,
                    StatusCommand.class,
                    PageCommand.class),
            of("Names and mirrors", NameCommand.class, ZoneCommand.class, MirrorCommand.class, DenyCommand.class),
            of(
                    "Other nodes",
                    InviteCommand.class,
                    JoinCommand.class,
                    DoctorCommand.class,
                    PeersCommand.class,
                    TrustCommand.class,
                    CircuitsCommand.class,
                    OverlayCommand.class,
                    StateCommand.class,
                    EventCommand.class),
            of("TCP services", ExposeCommand.class, SshCommand.class, ConnectCommand.class),
            of(
                    "Setting up and operating",
                    DemoCommand.class,
                    InitCommand.class,
                    UserServiceCommand.class,
                    DesktopCommand.class,
                    ConfigCommand.class,
                    BackupCommands.Write.class,
                    BackupCommands.Restore.class,
                    BackupCommands.Identity.class,
                    AutoComplete.GenerateCompletion.class,
                    ManualCommand.class,
                    TrainCommand.class,
                    RunJobsCommand.class),
            of("Proofs", ReceiptsCommand.class, ReceiptCommand.class, ProofCommand.class, CeremonyCommand.class),
            of("Fees", FeesCommand.class, MarketCommand.class),
            of("Radio and paper", RadioCommand.class, BroadcastCommand.class, ReceiveCommand.class));

    /** A longer name gets a line of its own. */
    private static final int NAME_COLUMNS = 13;

    private static CommandGroup of(String heading, Class<?>... commands) {
        return new CommandGroup(heading, List.of(commands));
    }

    /** Takes the place of picocli's flat list of commands. */
    static String render(Help help) {
        StringBuilder text = new StringBuilder();
        ALL.forEach(group ->
                text.append(help.createHeading("%n%s:%n", group.heading)).append(group.table(help)));
        return text.toString();
    }

    private Help.TextTable table(Help help) {
        int width = help.commandSpec().usageMessage().width();
        Help.TextTable table = Help.TextTable.forColumns(
                help.colorScheme(),
                new Help.Column(NAME_COLUMNS, 2, Help.Column.Overflow.SPAN),
                new Help.Column(width - NAME_COLUMNS, 0, Help.Column.Overflow.WRAP));
        for (Class<?> command : commands) {
            Help visible =
                    help.subcommands().get(command.getAnnotation(Command.class).name());
            if (visible != null) {
                table.addRowValues(
                        visible.commandNamesText(", "),
                        help.colorScheme()
                                .text(visible.commandSpec().usageMessage().description()[0]));
            }
        }
        return table;
    }
}
