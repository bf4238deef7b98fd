package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.FolderLock;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.share.ClickedLink;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.run.LauncherPipe;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.NodeProcess;
import org.nonos.mesh.ctl.run.OwnCommand;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.platform.desktop.MenuEntry;
import org.nonos.mesh.platform.desktop.SecretUrl;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The menu entry and the handler of {@code mesh:} links. Both run in a terminal window, which shows progress and errors. */
@Command(
        name = "desktop",
        mixinStandardHelpOptions = true,
        description = "Adds a menu entry, and opens mesh: links that you click.",
        footerHeading = "%nExample:%n",
        footer = {"  mesh desktop install"})
public final class DesktopCommand {

    @Command(
            name = "install",
            mixinStandardHelpOptions = true,
            description = "Adds the menu entry and the link handler for this user.",
            footerHeading = "%nExample:%n",
            footer = {"  mesh desktop install"})
    int install() throws IOException, InterruptedException {
        MenuEntry.ofThisSystem().install(OwnCommand.words());
        System.out.println(
                "Sovereign Mesh is in the menu, and opens mesh: links; to undo this, run mesh desktop remove");
        return ExitCode.OK;
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = "Removes the menu entry and the link handler.",
            footerHeading = "%nExample:%n",
            footer = {"  mesh desktop remove"})
    int remove() throws IOException, InterruptedException {
        MenuEntry.ofThisSystem().remove();
        System.out.println("this user's menu entry and link handler are removed");
        return ExitCode.OK;
    }

    /** It has no options, since a web page chooses its argument. */
    @Command(
            name = "open",
            mixinStandardHelpOptions = true,
            description = "Starts the node and opens its web page. If you give a link, it asks whether to download it.",
            footerHeading = "%nExample:%n",
            footer = {"  mesh desktop open"})
    int open(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "LINK",
                            defaultValue = "mesh:",
                            description = "A link that begins with \"mesh:\".")
                    String link)
            throws InterruptedException {
        boolean page = link.matches("mesh:/*");
        int status;
        try {
            status = page
                    ? openPage(NodeFolder.usual())
                    : ClickedLink.get(
                            link, System.in, Path.of(System.getProperty("user.home"), "Downloads"), NodeFolder.usual());
        } catch (CtlFailure e) {
            System.err.println("error: " + e.getMessage());
            status = e.exitCode();
        } catch (IOException e) {
            System.err.println("error: " + FileTrouble.sentence(e));
            status = ExitCode.FAILED;
        }
        if (!page || status != ExitCode.OK) {
            Terminal.console().ifPresent(console -> console.readLine("Press Enter to close this window. "));
        }
        return status;
    }

    private static int openPage(Path data) throws IOException, InterruptedException {
        if (LauncherPipe.nodeStatus().isEmpty()
                && NodeProcess.awaitReady(data, () -> FolderLock.of(data) == FolderLock.HELD)) {
            System.out.println("The node is already running. This window will close automatically.");
            signIn(data);
            return ExitCode.OK;
        }
        UpCommand up = new UpCommand();
        up.data = data;
        // Without the options of its last start, the node might leave its realm, or Tor.
        up.settings = FolderSettings.of(data).arguments().stream()
                .map(it -> it.split("=", 2))
                .filter(it -> it.length == 2)
                .collect(Collectors.toMap(it -> it[0], it -> it[1], (_, later) -> later));
        up.whenReady = () -> {
            System.out.println("The node runs until you close this window.");
            signIn(data);
        };
        return up.call();
    }

    private static void signIn(Path data) {
        try (NodeClient client = NodeClient.ofDataFolder(data, "")) {
            System.out.println("If no browser opens, go to " + client.pageHint(Terminal.isInteractive()));
            SecretUrl.open(client.loginUrl());
        } catch (IOException e) {
            System.err.println("warning: no browser was started: " + FileTrouble.sentence(e));
        }
    }
}
