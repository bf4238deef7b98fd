package org.nonos.mesh.install;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.process.OpenFiles;

/**
 * Keeps an application's files in the installed release. It carries them over before a switch, and afterwards collects what a program
 * still writes in a replaced release. A thread of its own follows the files that such a program saves by replacing them, because the program's
 * successor may read them a moment later.
 */
final class Handover implements Closeable {

    private final ReleaseLink link;
    private final OldReleases old;
    private final AtomicFolder.Terms terms;

    /** This holds the replaced releases that are watched. Their records may be newer than those on the disk. */
    private final Map<Path, CarryPlan.Side> watched = new HashMap<>();

    private Optional<WatchService> watcher = Optional.empty();

    Handover(ReleaseLink link, OldReleases old, AtomicFolder.Terms terms) {
        this.link = link;
        this.old = old;
        this.terms = terms;
    }

    private CarryPlan.Side sideOf(LocalTree tree) throws IOException {
        CarryPlan.Side known = watched.get(tree.root());
        // The output path may be another tool's link.
        Path root = Files.isSymbolicLink(tree.root()) ? tree.root().toRealPath() : tree.root();
        LocalTree real = new LocalTree(root, tree.staging(), tree.listing(), tree.checked());
        return new CarryPlan.Side(
                real, old.filesOf(real), known == null ? CarriedFiles.of(link, tree.root()) : known.carried());
    }

    private CarryPlan plan(LocalTree from, LocalTree to, CarryPlan.Occasion occasion) throws IOException {
        CarryPlan.Side source = sideOf(from);
        return new CarryPlan(link, terms, source, sideOf(to), occasion)
                .add(source.files().topmost());
    }

    /** Is told before a switch which paths cannot be carried, and throws if the switch must not happen. */
    @FunctionalInterface
    interface Veto {
        void consider(SortedSet<String> left) throws IOException;
    }

    /** Carries the application's files into the release that is about to be installed, and returns the paths that stay behind. */
    synchronized SortedSet<String> carry(LocalTree installed, LocalTree next, CarryPlan.Occasion occasion, Veto veto)
            throws IOException {
        if (!Files.isDirectory(installed.root())) {
            return new TreeSet<>();
        }
        collect(next, installed);
        CarryPlan plan = plan(installed, next, occasion);
        veto.consider(plan.left);
        for (CarryPlan.Step step : plan.steps) {
            if (!step.real().startsWith(link.releases()) && step.action() != CarryPlan.Action.RECORD) {
                Databases.requireClosed(step.real());
            }
        }
        warnOfOpenDatabases(plan);
        if (!plan.steps.isEmpty()) {
            // If the switch is interrupted, these two steps make the next run take the files back, and not delete them.
            Files.deleteIfExists(link.trialMarkOf(next.root()));
            old.mark(next.root());
            DurableFiles.syncParent(link.dataMarkOf(next.root()));
        }
        new Carrier(link, old, plan).run();
        plan.from.carried().save();
        watched.remove(next.root());
        watch(installed.root(), plan.from);
        return plan.left;
    }

    /** Call this method when the output path has been switched to the folder. */
    synchronized void arrived(Path folder) throws IOException {
        Files.deleteIfExists(link.carriedOf(folder));
        Files.deleteIfExists(link.dataMarkOf(folder));
        watched.keySet().removeIf(it -> !it.startsWith(link.releases()));
        watched.forEach((each, side) -> collectReplaced(each, side.carried().names()));
    }

    private void warnOfOpenDatabases(CarryPlan plan) throws IOException {
        Set<Path> carried = plan.steps.stream().map(CarryPlan.Step::real).collect(Collectors.toSet());
        Path root = plan.from.tree().root();
        OpenFiles.writtenBelow(root).forEach((file, use) -> {
            String name = SystemPaths.relative(root, file);
            boolean unsafe = Databases.isManaged(file)
                    ? !carried.contains(file) && plan.from.lists(name) && !plan.left.contains(name)
                    : use.locks() && carried.contains(file) && file.toFile().length() > Databases.SMALLEST_BYTES;
            if (unsafe) {
                old.notes()
                        .accept("a program has " + FileText.plain(name)
                                + " open for writing. If that is a database, what the program commits between this switch and"
                                + " its restart may not reach the new release. Keep the database in a folder that the"
                                + " release does not have" + (terms.hasOptions() ? ", or use --persist" : ""));
            }
        });
    }

    /** Brings what was written in a replaced release into the installed one, and returns the paths for which that is not possible. */
    synchronized SortedSet<String> collect(LocalTree replaced, LocalTree installed) throws IOException {
        Path root = replaced.root();
        if (!Files.isDirectory(root)
                || !Files.isDirectory(installed.root())
                || (Files.notExists(link.carriedOf(root)) && Files.notExists(link.dataMarkOf(root)))) {
            return new TreeSet<>();
        }
        CarryPlan plan = plan(replaced, installed, CarryPlan.Occasion.LATE);
        Carrier carrier = new Carrier(link, old, plan);
        carrier.run();
        carrier.followRenames();
        plan.from.carried().save();
        watch(root, plan.from);
        return plan.left;
    }

    /** Stops watching all other folders. */
    synchronized void watchOnly(List<Path> folders) throws IOException {
        for (Map.Entry<Path, CarryPlan.Side> each : Map.copyOf(watched).entrySet()) {
            if (!folders.contains(each.getKey())) {
                watched.remove(each.getKey());
                each.getValue().carried().save();
            }
        }
        if (watched.isEmpty() && watcher.isPresent()) {
            watcher.get().close();
            watcher = Optional.empty();
        }
    }

    private void watch(Path folder, CarryPlan.Side side) {
        Set<String> parents =
                side.carried().names().stream().map(LocalTree::parentOf).collect(Collectors.toSet());
        try {
            for (String parent : parents) {
                if (watcher.isEmpty()) {
                    WatchService service = folder.getFileSystem().newWatchService();
                    watcher = Optional.of(service);
                    Thread.ofPlatform().daemon().name("mesh-handover").start(() -> listen(service));
                }
                watched.put(folder, side);
                folder.resolve(parent).register(watcher.get(), StandardWatchEventKinds.ENTRY_CREATE);
            }
        } catch (IOException _) {
            // The system allows no more watches, so the files are collected once a minute.
        }
    }

    private void listen(WatchService service) {
        try {
            while (true) {
                WatchKey key = service.take();
                for (WatchEvent<?> event : key.pollEvents()) {
                    created(((Path) key.watchable()).resolve(String.valueOf(event.context())));
                }
                key.reset();
            }
        } catch (ClosedWatchServiceException | InterruptedException _) {
            // The follow has ended.
        }
    }

    private synchronized void created(Path file) {
        watched.keySet().stream()
                .filter(it -> file.startsWith(it) && it.startsWith(link.releases()))
                .findFirst()
                .ifPresent(it -> collectReplaced(it, Set.of(SystemPaths.relative(it, file))));
    }

    /** Follows only files that were handed on before. A new name may be that of a temporary file. */
    private void collectReplaced(Path folder, Set<String> names) {
        CarryPlan.Side from = Objects.requireNonNull(watched.get(folder));
        try {
            Optional<Path> installed = link.target().filter(it -> !it.equals(folder));
            List<String> superseded = new ArrayList<>();
            for (String name : installed.isPresent() ? names : Set.<String>of()) {
                if (!from.carried().hasHandedOn(name)
                        && from.carried().isAt(name, installed.get().resolve(name))) {
                    superseded.add(name);
                }
            }
            if (!superseded.isEmpty()) {
                // The listing is not needed for these files, and reading it would take too long.
                CarryPlan.Side to = sideOf(new LocalTree(installed.get(), link.staging(), FileListing.EMPTY, Map.of()));
                new Carrier(link, old, new CarryPlan(link, terms, from, to, CarryPlan.Occasion.LATE).add(superseded))
                        .run();
            }
        } catch (IOException | InstallFailure _) {
            // The next collection meets the same failure, and reports it.
        }
    }

    @Override
    public void close() throws IOException {
        watchOnly(List.of());
    }
}
