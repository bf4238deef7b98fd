package org.nonos.mesh.ctl.backup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.install.ScratchFolder;
import org.nonos.mesh.protocol.backup.BackupRules;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.text.SavedText;

/** Which files of a data folder go into a backup: by conventions that all layers share, and by the {@link BackupRules} in each layer's folder. */
final class BackupSelection {

    private static final Set<String> SETTINGS = Set.of("mesh.properties", "passphrase", "realm-key");
    private static final Set<String> COMMAND_FILES = Set.of("start-options", "jobs");
    private static final Pattern TRANSIENT = Pattern.compile(
            "node\\.log|local-token|(share-cache|followed-disks|jobs/supervisor|jobs/first-[^/]*)(/.*)?|commands\\.lock|lost\\+found|.*(/lock|/disk-spare|\\.db(-copy)?-(wal|shm)|\\.db-(copy|commits)|\\.part|\\.new|\\.damaged-.*)");

    /** For folders of release 0.1.0, which wrote no rules. Nothing is added here: a feature registers its own files. */
    private static final Map<String, BackupRules> RELEASED = Map.of(
            "gateway",
            new BackupRules(
                    Set.of("identity.key", "passphrase", "realm", "services.json", "overlay-services", "hidden"),
                    Set.of("admin-url", "runner")),
            "state",
            BackupRules.NONE);

    private final Map<String, BackupRules> byFolder = new HashMap<>(RELEASED);

    /** Holds the files in the data folder that the settings name, such as a passphrase or a link. */
    private final Set<String> named;

    BackupSelection(Path data) throws IOException {
        this.named = namedFiles(data);
        for (Layer layer : Layer.values()) {
            Path file = data.resolve(layer.id()).resolve(BackupRules.FILE);
            if (Files.exists(file)) {
                BackupRules rules = SavedText.decode(Files.readAllBytes(file))
                        .asOptional()
                        .map(BackupRules::parse)
                        .filter(read -> !read.equals(BackupRules.NONE))
                        .orElseThrow(() -> new CtlFailure(
                                ExitCode.FAILED, file + " is damaged; the node writes it again when it starts"));
                byFolder.merge(layer.id(), rules, BackupRules::and);
            }
        }
    }

    private static Set<String> namedFiles(Path data) {
        FolderSettings settings = FolderSettings.of(data);
        String folder = data.toAbsolutePath().normalize() + File.separator;
        return Stream.concat(settings.file().values().stream(), settings.arguments().stream())
                .map(it -> it.replace(folder, ""))
                .flatMap(it -> Stream.of(it.split("[\\s=,;\"']+")))
                .filter(it -> it.matches("[\\w@+-][\\w./@+-]*")
                        && !it.contains("..")
                        && Files.isRegularFile(data.resolve(it)))
                .collect(Collectors.toSet());
    }

    /** Returns whether the path is the node's own, or leads to a file that the settings name. */
    boolean isKnown(String name) {
        String first = name.split("/")[0];
        return SETTINGS.contains(name)
                || COMMAND_FILES.contains(first)
                || Stream.of(Layer.values()).anyMatch(it -> it.id().equals(first))
                || named.stream().anyMatch(it -> (it + "/").startsWith(name + "/"));
    }

    /** Returns whether a follow has written this entry, whose links a publisher has chosen. */
    static boolean belongsToFollow(Path path) {
        String name = String.valueOf(path.getFileName());
        return name.endsWith(".releases")
                || name.startsWith(".mesh-")
                || (Files.isSymbolicLink(path) && Files.exists(path.resolveSibling(name + ".releases")));
    }

    /** @param name relative to the data folder */
    boolean isSkipped(String name) {
        String[] parts = name.split("/");
        return TRANSIENT.matcher(name).matches()
                || name.startsWith(ScratchFolder.PREFIX)
                || (parts.length > 1 && rulesOf(parts[0]).skips(parts[1]));
    }

    /** Whether an identity export holds it. */
    boolean isIdentity(String name) {
        String[] parts = name.split("/");
        return parts.length > 1
                ? rulesOf(parts[0]).identity().contains(parts[1])
                : SETTINGS.contains(name) || byFolder.containsKey(name);
    }

    private BackupRules rulesOf(String folder) {
        return byFolder.getOrDefault(folder, BackupRules.NONE);
    }
}
