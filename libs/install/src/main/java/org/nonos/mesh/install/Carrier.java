package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileSync;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.PathExchange;
import org.nonos.mesh.platform.process.OpenFiles;

/**
 * Takes the steps of a {@link CarryPlan}. A program may still run in the folder that the files leave, so each path keeps working there.
 *
 * <ul>
 *   <li>A file gets a hard link in the other folder.
 *   <li>A folder moves, and a symbolic link takes its place in the same step.
 *   <li>An SQLite database stays, and the other folder gets a symbolic link. SQLite looks for its journals beside the file's real path, so
 *       two real paths would corrupt it. Whatever cannot be linked or moved stays in the same way.
 * </ul>
 */
final class Carrier {
    private final ReleaseLink link;
    private final OldReleases old;
    private final CarryPlan plan;
    private final CarryPlan.Side from;
    private final CarryPlan.Side to;
    private final Set<Path> changedFolders = new HashSet<>();
    private @Nullable Map<Path, OpenFiles.Use> written;

    Carrier(ReleaseLink link, OldReleases old, CarryPlan plan) {
        this.link = link;
        this.old = old;
        this.plan = plan;
        this.from = plan.from;
        this.to = plan.to;
    }

    void run() throws IOException {
        forgetBuilt();
        for (CarryPlan.Step step : plan.steps) {
            try {
                take(step);
            } catch (NoSuchFileException e) {
                if (Files.exists(step.real(), NOFOLLOW_LINKS)) {
                    throw e;
                }
            }
        }
        if (plan.occasion != CarryPlan.Occasion.LATE) {
            dropWhatWasDeleted();
        }
        if (!changedFolders.isEmpty()) {
            FileSync.all(changedFolders);
        }
    }

    /** A carried file is older than the check whose product it replaces, and would be mistaken for that product. */
    private void forgetBuilt() throws IOException {
        Path file = link.additionsOf(to.tree().root());
        Set<String> built = new TreeSet<>(List.of(StateFile.read(file, String[].class, new String[0])));
        boolean changed = false;
        for (CarryPlan.Step step : plan.steps) {
            changed |= step.action() != CarryPlan.Action.ENTER && built.remove(step.name());
        }
        if (changed) {
            FileTime builtAt = Files.getLastModifiedTime(file);
            StateFile.write(file, built);
            Files.setLastModifiedTime(file, builtAt);
        }
    }

    private void take(CarryPlan.Step step) throws IOException {
        String name = step.name();
        switch (step.action()) {
            case RECORD -> from.carried().put(name, CarriedFiles.identity(from.resolve(name)));
            case ENTER -> from.carried().put(name, CarriedFiles.ENTERED);
            case REDIRECT -> {
                if (!Files.readSymbolicLink(from.resolve(name)).equals(way(from.resolve(name), to.resolve(name)))) {
                    putLink(from.resolve(name), way(from.resolve(name), to.resolve(name)));
                }
            }
            case DISPLACE -> {
                setAside(name);
                carry(name, step.real());
            }
            case CARRY -> carry(name, step.real());
        }
    }

    private void setAside(String name) throws IOException {
        old.setAside(
                to.tree(),
                Databases.inMovingOrder(name).stream().filter(to.tree()::has).toList());
    }

    private void carry(String name, Path real) throws IOException {
        Path place = to.resolve(name);
        createParentsOf(name);
        if (FileTrees.isRealFolder(place)) {
            setAside(name);
        }
        boolean byHand = !real.startsWith(link.releases());
        if (Files.isSymbolicLink(real)) {
            putLink(place, translated(real, place));
            from.carried().put(name, CarriedFiles.identity(real));
        } else if (Databases.isManaged(real) && byHand) {
            // The folder that was installed by hand is about to be renamed, and the operator may delete it.
            Databases.move(real, place);
        } else if (Databases.isManaged(real) || (!byHand && mayBecomeDatabase(name, real))) {
            leave(name, real);
        } else {
            try {
                from.carried().put(name, Files.isDirectory(real) ? moveFolder(real, place) : putFile(real, place));
            } catch (FileSystemException e) {
                if (byHand || e instanceof NoSuchFileException) {
                    throw e;
                }
                leave(name, real);
            }
        }
    }

    /** A new database is empty until its first commit. Unlike a lock file, it is open without a lock. */
    private boolean mayBecomeDatabase(String name, Path real) throws IOException {
        if (!Files.isRegularFile(real) || Files.size(real) > 0) {
            return false;
        }
        if (written == null) {
            written = OpenFiles.writtenBelow(from.tree().root());
        }
        return !real.equals(from.resolve(name)) || new OpenFiles.Use(true, false).equals(written.get(real));
    }

    private void leave(String name, Path real) throws IOException {
        Path place = to.resolve(name);
        for (String journal : Databases.inMovingOrder(name)) {
            if (!journal.equals(name) && Databases.isManaged(real)) {
                Files.deleteIfExists(to.resolve(journal));
            }
        }
        putLink(place, way(place, real));
        if (real.equals(from.resolve(name))) {
            from.carried().put(name, CarriedFiles.STAYS);
            old.notes()
                    .accept(FileText.plain(name) + " stays in " + from.tree().root()
                            + ", and later releases get a link to it, so do not delete that folder. "
                            + (Databases.isManaged(real) || real.toFile().length() == 0
                                    ? "Moving a database that is open could lose rows"
                                    : "This user may not move it"));
        }
    }

    private String putFile(Path real, Path place) throws IOException {
        Path pending = Files.createLink(pending(), real);
        // The application may replace the file at any moment, so the record names the one that was linked.
        String identity = CarriedFiles.identity(pending);
        put(pending, place);
        return identity;
    }

    private String moveFolder(Path real, Path place) throws IOException {
        putLink(place, way(real, place));
        if (!PathExchange.swap(real, place)) {
            Files.delete(place);
            DurableFiles.rename(real, place);
            putLink(real, way(real, place));
        }
        changedFolders.add(real.getParent());
        return CarriedFiles.MOVED;
    }

    /** Returns the target with which the application's own link means the same in the other folder. */
    private Path translated(Path original, Path place) throws IOException {
        Path target = Files.readSymbolicLink(original);
        Path meant = original.resolveSibling(target).normalize();
        Path root = from.tree().root();
        if (target.isAbsolute()) {
            return root.startsWith(link.releases()) && meant.startsWith(root)
                    ? to.tree().root().resolve(root.relativize(meant))
                    : target;
        }
        return meant.startsWith(root) ? target : way(place, meant);
    }

    private static Path way(Path link, Path target) {
        return Objects.requireNonNull(link.getParent()).relativize(target);
    }

    private void putLink(Path place, Path target) throws IOException {
        put(Files.createSymbolicLink(pending(), target), place);
    }

    private Path pending() throws IOException {
        Path pending = link.staging().resolve("carrying");
        Files.deleteIfExists(pending);
        return pending;
    }

    /** One rename replaces the path, so that a running program never finds it missing. */
    private void put(Path pending, Path place) throws IOException {
        DurableFiles.rename(pending, place);
        changedFolders.add(place.getParent());
    }

    private void createParentsOf(String name) throws IOException {
        String parent = LocalTree.parentOf(name);
        if (!parent.isEmpty() && !to.tree().hasFolder(parent)) {
            createParentsOf(parent);
            Files.deleteIfExists(to.resolve(parent));
            Files.copy(from.resolve(parent), to.resolve(parent), StandardCopyOption.COPY_ATTRIBUTES);
            changedFolders.add(to.resolve(parent).getParent());
        }
    }

    /** A returning release still has names for files that the application has deleted in the meantime. */
    private void dropWhatWasDeleted() throws IOException {
        Set<String> present = plan.steps.stream().map(CarryPlan.Step::name).collect(Collectors.toSet());
        for (String name : to.carried().names()) {
            if (present.contains(name) || to.lists(name) || !to.tree().has(name)) {
                continue;
            }
            if (to.carried().get(name).equals(CarriedFiles.STAYS)) {
                if (!Files.exists(from.resolve(name)) && Files.isRegularFile(to.resolve(name))) {
                    setAside(name);
                }
            } else if (!from.tree().has(name)
                    && (to.carried().hasHandedOn(name)
                            || link.homeOf(to.tree().root(), name).isPresent())) {
                Files.delete(to.resolve(name));
                changedFolders.add(to.resolve(name).getParent());
            }
        }
    }

    /** Removes the earlier name of each file that the program in the replaced release has renamed, as it does with temporary files and logs. */
    void followRenames() throws IOException {
        Set<String> present = new HashSet<>();
        List<String> gone = new ArrayList<>();
        for (String name : from.carried().names()) {
            if (!from.tree().has(name)) {
                gone.add(name);
            } else if (from.carried().isAt(name, to.resolve(name))) {
                present.add(from.carried().get(name));
            }
        }
        for (String name : gone) {
            if (present.contains(from.carried().get(name))
                    && !to.lists(name)
                    && from.carried().isAt(name, to.resolve(name))) {
                Files.delete(to.resolve(name));
                from.carried().remove(name);
            }
        }
    }
}
