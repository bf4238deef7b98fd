package org.nonos.mesh.ctl.command.share;

import java.util.concurrent.Callable;
import org.nonos.mesh.admin.zone.HistoryJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The earlier versions of a named zone. */
final class HistoryCommands {
    private HistoryCommands() {}

    @Command(
            name = "history",
            mixinStandardHelpOptions = true,
            description = "Lists the versions that can be restored.")
    static final class History implements Callable<Integer> {
        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "ZONE", description = ZoneCommand.ZONE)
        String zone = "";

        @Override
        public Integer call() {
            return node.withClient(client -> node.show(
                    System.out, client.exchange(ZoneApi.history(ZoneCommand.id(node, zone))), History::print));
        }

        private static void print(HistoryJson history) {
            Table table = new Table("VERSION", "SHARED", "SIZE");
            history.versions()
                    .forEach(it -> table.row(
                            it.version() + (it.current() ? " (current)" : ""),
                            ZoneText.time(it.sharedAtMillis()),
                            ZoneText.size(it.entries(), it.bytes())));
            table.print(System.out, "");
            System.err.println("a named zone keeps replaced versions for " + Plurals.count(history.keptDays(), "day")
                    + ", within " + Sizes.bytes(history.budgetBytes()) + "; mesh zone restore shares one again");
        }
    }

    @Command(
            name = "restore",
            mixinStandardHelpOptions = true,
            description = "Shares an earlier version again. Your own folder is not changed.")
    static final class Restore implements Callable<Integer> {
        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(index = "0", paramLabel = "ZONE", description = ZoneCommand.ZONE)
        String zone = "";

        @Parameters(
                index = "1",
                paramLabel = "VERSION",
                description = "The version to restore, such as 1.4. Run mesh zone history to list the versions.")
        String version = "";

        @Option(
                names = "--overwrite",
                description = "Restore the version even if the newest one was written on another machine.")
        boolean overwrite;

        @Override
        public Integer call() {
            String number = TypedText.word(version).replaceFirst("^[vV]", "").replace(',', '.');
            if (!number.matches("\\d+\\.\\d+")) {
                throw new CtlFailure(
                        ExitCode.USAGE, "a version is written like 1.4; run mesh zone history to list the versions");
            }
            return ZoneCommand.change(
                    node,
                    () -> ZoneApi.restore(ZoneCommand.id(node, zone), number, overwrite),
                    it -> "restored " + number + " as version " + it.version() + "; " + ZoneText.availability(it)
                            + "\nyour own folder is unchanged; mesh get " + it.name() + " -o PATH writes these files");
        }
    }
}
