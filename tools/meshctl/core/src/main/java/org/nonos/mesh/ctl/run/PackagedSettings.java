package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.login.SystemService;

/**
 * Keeps the package's node reading the settings that its operator edits, also after a restore. The node's account cannot write those, and on a
 * new machine they lack the node's realm and limits. So the node reads the backup's settings until the operator has copied them.
 *
 * @param folder has the settings that the operator edits
 */
public record PackagedSettings(Path data, Path folder) {
    private static final String FILE = "mesh.properties";

    /** Returns nothing unless this data folder belongs to the package's node. */
    public static Optional<PackagedSettings> of(Path data) {
        return Optional.of(new PackagedSettings(data, SystemService.SETTINGS))
                .filter(it ->
                        data.toAbsolutePath().normalize().equals(SystemService.NODE_DATA) && Files.exists(it.edited()));
    }

    /** Returns whether this is the link that the package puts into a new data folder. */
    public static boolean isPackagesLink(Path path) throws IOException {
        return leadsTo(path, SystemService.SETTINGS.resolve(FILE));
    }

    /** Replaces the restored settings with a link, and returns what the operator must know if they differ from the edited ones. */
    public Optional<String> link() throws IOException {
        if (Files.notExists(own()) || Files.mismatch(own(), edited()) < 0) {
            linkTo(edited());
            return Optional.empty();
        }
        DurableFiles.replace(aside(), Files.readAllBytes(own()));
        linkTo(aside());
        if (lacking().isEmpty()) {
            linkTo(edited());
            return Optional.of("the node reads " + edited()
                    + ", which differs from the backup's settings; copy what you need from " + aside());
        }
        return Optional.of(explanation());
    }

    /** Settles the settings before a start or a check, if this data folder belongs to the package's node. */
    public static void settle(Path data) throws IOException {
        Optional<PackagedSettings> packaged = of(data);
        if (packaged.isPresent()) {
            packaged.get().settle();
        }
    }

    /** @throws CtlFailure if the node would ignore a line of the edited settings */
    void settle() throws IOException {
        renewLink();
        if (!leadsTo(own(), aside())) {
            return;
        }
        if (!FolderSettings.of(data).hasEachLineOf(FolderSettings.of(folder))) {
            throw new CtlFailure(
                    ExitCode.CONFIG, "the node would ignore your changes to its settings, because " + explanation());
        }
        System.err.println("note: " + explanation());
    }

    /** Links to the edited settings if the data folder has none, or if they now lack none of the backup's. */
    public void renewLink() throws IOException {
        if (Files.notExists(own()) || (leadsTo(own(), aside()) && lacking().isEmpty())) {
            NodeFolder.make(data);
            linkTo(edited());
        }
    }

    private String explanation() {
        return "the node reads the backup's settings in " + aside() + " for as long as " + edited() + " lacks "
                + PeerText.plain(String.join(", ", lacking()))
                + "; copy those lines, or delete the backup's file if you no longer want them";
    }

    private List<String> lacking() {
        return FolderSettings.of(data).namesMissingIn(FolderSettings.of(folder));
    }

    /** One rename replaces the link, so that a crash never leaves the node without settings. */
    private void linkTo(Path target) throws IOException {
        Path next = data.resolve(FILE + ".new");
        Files.deleteIfExists(next);
        DurableFiles.commit(Files.createSymbolicLink(next, target), own());
    }

    private static boolean leadsTo(Path link, Path target) throws IOException {
        return Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(target);
    }

    private Path own() {
        return data.resolve(FILE);
    }

    private Path aside() {
        return data.toAbsolutePath().normalize().resolve(FILE + ".from-backup");
    }

    private Path edited() {
        return folder.resolve(FILE);
    }
}
