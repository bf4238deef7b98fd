package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.backup.Backup;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.PackagedSettings;
import org.nonos.mesh.ctl.run.RealmKeySetting;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.platform.login.SystemService;
import org.nonos.mesh.protocol.realm.RealmKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A node's folder to a file and back: all of it, or its identity alone. */
public final class BackupCommands {
    private BackupCommands() {}

    static final class Places {
        @Option(
                names = "--data",
                paramLabel = "DIR",
                defaultValue = NodeFolder.USUAL,
                description = "The node's data folder (default: ${DEFAULT-VALUE}).")
        Path data = Path.of(".");

        @Parameters(paramLabel = "FILE", description = "The backup or identity file.")
        Path file = Path.of("");

        int write(boolean identityOnly) throws IOException {
            Optional<PackagedSettings> packaged = PackagedSettings.of(data);
            if (packaged.isPresent()) {
                packaged.get().renewLink();
            }
            ProgressBar bar = new ProgressBar(System.err, Terminal.isInteractive(), "writing");
            List<String> unknown = Backup.write(
                    data,
                    file,
                    identityOnly,
                    identityOnly ? FolderSettings.of(data).exported() : Map.of(),
                    bar);
            bar.clear();
            System.out.println("wrote " + file + ", " + Sizes.bytes(Files.size(file)));
            if (!unknown.isEmpty() && !identityOnly) {
                System.err.println("note: the backup leaves out what is not the node's own: "
                        + PeerText.plain(String.join(", ", unknown)));
            }
            if (packaged.isPresent() && Files.exists(SystemService.JOBS_DATA) && !identityOnly) {
                System.err.println(
                        "note: the backup leaves out the follows of sudo mesh follow --keep; on a new machine, give their commands again");
            }
            boolean opens =
                    Files.exists(data.resolve("gateway/passphrase")) || Files.exists(data.resolve("passphrase"));
            System.out.println(
                    opens
                            ? "whoever has this file can impersonate this node, so keep it secret"
                            : "the key's passphrase is not in the file, so keep a copy of the passphrase too");
            return ExitCode.OK;
        }

        int restore() throws IOException {
            ProgressBar bar = new ProgressBar(System.err, Terminal.isInteractive(), "restoring");
            bar.expect(Files.size(file));
            NodeFolder.make(data);
            List<Path> setAside = Backup.restore(file, data, bar);
            bar.clear();
            System.out.println("restored into " + data
                    + "; make sure that the original node is stopped before you start this one");
            System.out.println(
                    "settings and follows are as they were at the backup, so each follow keeps its version; repeat any later change, such as a new --require, and then run mesh capsule confirm FOLLOW");
            System.out.println(
                    "the node has new tokens; exposed services and tickets are suspended until you run mesh expose --confirm ID or mesh mirror confirm GRANT");
            System.out.println(
                    "if the node reports to a publisher, she must remove its old entry with mesh rollout forget");
            Optional<PackagedSettings> packaged = PackagedSettings.of(data);
            if (packaged.isPresent()) {
                packaged.get().link().ifPresent(System.out::println);
                System.out.println(
                        "root's follows were not in the backup, so any on this machine keep their present requirements and go on updating");
            }
            Optional<Path> keys = RealmKeySetting.find(data);
            keys.ifPresent(this::askForCurrentKeys);
            setAside.forEach(Places::explainOldKeys);
            if (Files.isDirectory(data.resolve("gateway/zone-keys/tickets"))) {
                System.out.println(
                        "run mesh zone recover -o DIR to get back the named shares that you created or updated"
                                + " after this backup");
            }
            return ExitCode.OK;
        }

        private void askForCurrentKeys(Path keys) {
            System.out.println("the node is in a closed mesh, and reads its keys only from " + keys
                    + "; put the current keys there, or change " + RealmKeys.SETTING + " in "
                    + data.resolve("mesh.properties")
                    + (Files.exists(keys) ? "" : "; the node cannot start until then"));
        }

        private static void explainOldKeys(Path aside) {
            System.out.println(
                    "the backup's key file is set aside, because an old key would let removed machines in again; if the key has not been replaced since the backup, rename "
                            + aside + " to "
                            + String.valueOf(aside.getFileName()).replace(Backup.SET_ASIDE, ""));
        }
    }

    @Command(
            name = "backup",
            mixinStandardHelpOptions = true,
            description = "Backs up a node's data to a file, even while it runs.")
    public static final class Write implements Callable<Integer> {

        @Mixin
        Places places = new Places();

        @Override
        public Integer call() throws IOException {
            return places.write(false);
        }
    }

    @Command(name = "restore", mixinStandardHelpOptions = true, description = "Restores a data folder from a backup.")
    public static final class Restore implements Callable<Integer> {

        @Mixin
        Places places = new Places();

        @Override
        public Integer call() throws IOException {
            return places.restore();
        }
    }

    @Command(
            name = "identity",
            mixinStandardHelpOptions = true,
            description = "Moves a node's identity to another machine.")
    public static final class Identity {
        @Command(
                name = "export",
                mixinStandardHelpOptions = true,
                description = "Writes the node's identity key, settings and services to a file.")
        int export(@Mixin Places places) throws IOException {
            return places.write(true);
        }

        @Command(
                name = "import",
                mixinStandardHelpOptions = true,
                description = "Creates a data folder from a file that mesh identity export wrote.")
        int bring(@Mixin Places places) throws IOException {
            return places.restore();
        }
    }
}
