package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.platform.file.UnixInode;

/** Decides, without changing anything, how each of an application's paths gets from one release's folder into another. */
final class CarryPlan {

    /** Says which folder the application's current files are in. */
    enum Occasion {
        /** The installed release is about to be replaced. */
        SWITCH,
        /** The installed release must be replaced at once, so a database prevails even over the other release's copy. */
        RETURN,
        /** A program may have gone on writing in a replaced release. */
        LATE
    }

    /** Says what is done with a path. */
    enum Action {
        /** The other folder needs nothing. */
        RECORD,
        /** The other folder has this folder too, and gets its entries one by one. */
        ENTER,
        /** The path takes the place of whatever the other folder has there. */
        CARRY,
        /** The same, but what the other folder has there is set aside. */
        DISPLACE,
        /** The link that a moved folder has left is pointed at that folder's present place. */
        REDIRECT
    }

    /** @param real is where the file is, which may be an older release */
    record Step(String name, Path real, Action action) {}

    /** Holds one release's folder with what is known about it. */
    record Side(LocalTree tree, ApplicationFiles files, CarriedFiles carried) {
        Path resolve(String name) {
            return tree.root().resolve(name);
        }

        boolean lists(String name) {
            return tree.listing().entries().containsKey(name);
        }
    }

    final Side from;
    final Side to;
    final Occasion occasion;
    final List<Step> steps = new ArrayList<>();

    /** These paths cannot be carried. */
    final SortedSet<String> left = new TreeSet<>();

    private final ReleaseLink link;
    private final AtomicFolder.Terms terms;

    CarryPlan(ReleaseLink link, AtomicFolder.Terms terms, Side from, Side to, Occasion occasion) {
        this.link = link;
        this.terms = terms;
        this.from = from;
        this.to = to;
        this.occasion = occasion;
    }

    CarryPlan add(Collection<String> names) throws IOException {
        for (String name : names) {
            try {
                add(name);
            } catch (NoSuchFileException _) {
                // The application has just deleted or renamed the file.
            }
        }
        return this;
    }

    private void add(String name) throws IOException {
        Optional<Path> home = link.homeOf(from.tree().root(), name);
        Path real = home.orElse(from.resolve(name));
        if (occasion == Occasion.LATE && (home.isPresent() || isSettled(name))) {
            if (home.isPresent() && to.tree().hasFolder(name)) {
                steps.add(new Step(name, real, Action.REDIRECT));
            }
            return;
        }
        BasicFileAttributes found = Files.readAttributes(real, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (found.isOther()
                || Bytecode.matches(name)
                || terms.ignored().test(name, found.isDirectory())
                || from.tree().staging().isAt(real)
                || (found.isSymbolicLink() && terms.persisted().covers(name))) {
            return;
        }
        if (terms.persisted().covers(name) || (terms.guarded() && !found.isDirectory())) {
            left.add(name);
        } else if (found.isDirectory() && home.isEmpty() && isEntered(name)) {
            steps.add(new Step(name, real, Action.ENTER));
            add(ApplicationFiles.children(from.tree().root(), name).stream()
                    .filter(it -> Databases.ownerOf(from.tree().root(), it).isEmpty())
                    .toList());
        } else {
            actionFor(name, real, found)
                    .ifPresentOrElse(it -> steps.add(new Step(name, real, it)), () -> left.add(name));
        }
    }

    private boolean isSettled(String name) throws IOException {
        return from.carried().get(name).equals(CarriedFiles.STAYS)
                || from.carried().hasHandedOn(name);
    }

    private boolean isEntered(String name) {
        return terms.guarded()
                || from.carried().get(name).equals(CarriedFiles.ENTERED)
                || (to.tree().hasFolder(name) && Files.isReadable(from.resolve(name)));
    }

    private Optional<Action> actionFor(String name, Path real, BasicFileAttributes found) throws IOException {
        Path place = to.resolve(name);
        if (!hasRoomFor(name)) {
            return isOldProgram(real) ? Optional.of(Action.RECORD) : Optional.empty();
        }
        boolean occupied = to.tree().has(name);
        if (real.equals(place) || (occupied && found.isRegularFile() && isSameInode(real, place))) {
            return Optional.of(Action.RECORD);
        }
        Optional<Path> linked = link.homeOf(to.tree().root(), name);
        if (occasion == Occasion.LATE
                ? linked.equals(Optional.of(real))
                : linked.isPresent() || to.carried().hasHandedOn(name)) {
            return Optional.of(Action.CARRY);
        }
        if (occasion == Occasion.LATE && (wasSeen(name, found) || isSuperseded(name, found))) {
            return Optional.of(wasSeen(name, found) ? Action.RECORD : Action.CARRY);
        }
        if (to.lists(name) && !isListedAlike(name)) {
            return actionForDispute(name, real);
        }
        if (!occupied || to.files().isAsBuilt(name) || to.tree().isOurs(name)) {
            // A program may already have opened the installed release's copy of a database.
            return Optional.of(Action.CARRY)
                    .filter(_ -> !(occasion == Occasion.LATE && occupied && Databases.isManaged(real)));
        }
        return occasion == Occasion.LATE
                ? Optional.of(Action.RECORD).filter(_ -> hasSameContent(real, place))
                : Optional.of(Action.DISPLACE);
    }

    /** The other release has content of its own for the path. */
    private Optional<Action> actionForDispute(String name, Path real) {
        if (isOldProgram(real) || hasSameContent(real, to.resolve(name))) {
            return Optional.of(Action.RECORD);
        }
        return Optional.of(Action.DISPLACE).filter(_ -> occasion == Occasion.RETURN && Databases.isManaged(real));
    }

    /** A folder that was installed by hand has no listing, and the first release is meant to replace its files. */
    private boolean isOldProgram(Path real) {
        return from.tree().listing().equals(FileListing.EMPTY)
                && Files.isRegularFile(real)
                && !Databases.isManaged(real);
    }

    private static boolean hasSameContent(Path one, Path other) {
        try {
            return Files.isSymbolicLink(one)
                    ? Files.readSymbolicLink(one).equals(Files.readSymbolicLink(other))
                    : Files.isRegularFile(other, NOFOLLOW_LINKS)
                            && Files.mismatch(one, other) < 0
                            && Databases.journals(one.toString()).stream()
                                    .noneMatch(it -> Databases.isActiveJournal(Path.of(it)));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isSameInode(Path one, Path other) {
        Optional<Long> number = UnixInode.of(one).map(UnixInode::number);
        return number.isPresent() && number.equals(UnixInode.of(other).map(UnixInode::number));
    }

    /** Returns whether nothing but folders, and links that folders have left, lie on the way to the path. */
    private boolean hasRoomFor(String name) throws IOException {
        for (int end = name.indexOf('/'); end >= 0; end = name.indexOf('/', end + 1)) {
            String parent = name.substring(0, end);
            if (!to.tree().hasFolder(parent)) {
                return !to.tree().has(parent)
                        || link.homeOf(to.tree().root(), parent).isPresent();
            }
        }
        return true;
    }

    /** Returns whether both releases have the same content at and below the path. */
    private boolean isListedAlike(String name) {
        Map<String, String> earlier = from.tree().listing().entries();
        Map<String, String> later = to.tree().listing().entries();
        return Objects.equals(later.get(name), earlier.get(name))
                && (!FileListing.FOLDER.equals(later.get(name))
                        || later.entrySet().stream()
                                .filter(it -> it.getKey().startsWith(name + "/"))
                                .allMatch(earlier.entrySet()::contains));
    }

    /** Returns whether a listed file was changed through a hard link that both releases had, so that the installed one has had the change. */
    private boolean wasSeen(String name, BasicFileAttributes found) {
        String stamp = from.tree().listing().stamps().get(name);
        return stamp != null
                && stamp.equals(to.tree().listing().stamps().get(name))
                && (!to.tree().has(name) || found.creationTime().to(TimeUnit.NANOSECONDS) <= LocalTree.nanosOf(stamp));
    }

    /** Returns whether the installed release still has the file that the program in the old one has since replaced. */
    private boolean isSuperseded(String name, BasicFileAttributes found) throws IOException {
        Path place = to.resolve(name);
        return from.carried().isAt(name, place)
                && (UnixInode.of(place).filter(it -> it.links() > 1).isPresent()
                        || Files.getLastModifiedTime(place, NOFOLLOW_LINKS).compareTo(found.lastModifiedTime()) <= 0);
    }
}
