package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.MountPoints;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Remembers on which disk a followed folder lies, so that nothing is downloaded into a bare mount point. The record is kept in the
 * node's data folder, because the folder's own state disappears with its disk. Without a data folder it lasts as long as the process.
 */
public final class FollowedDisk {
    /** @param marker the name of the folder's {@link Staging#marker} */
    record Place(String mountPoint, String marker) {}

    private static final Pattern RECORD = Pattern.compile("([\\w-]+)\n([^\\x00]+)");

    private final Path data;
    private final Path output;
    private final Path file;
    private final boolean followedBefore;
    private Optional<Place> unstored = Optional.empty();

    /** @param followedBefore whether the folder is known to have had a version, as that of a kept job has */
    public FollowedDisk(Path data, Path output, boolean followedBefore) {
        this.data = data;
        this.output = output.toAbsolutePath();
        this.followedBefore = followedBefore;
        this.file = data.resolve("followed-disks")
                .resolve(Hashes.domain(
                                "followed-disk",
                                this.output.normalize().toString().getBytes(UTF_8))
                        .hex()
                        .substring(0, 16));
    }

    /** Returns why the folder must not be written now, or nothing if its disk is there. */
    public Optional<String> absence() {
        try {
            Optional<Place> known = unstored.or(this::stored);
            if (known.isEmpty()) {
                return followedBefore && !FollowedFolder.hasState(output)
                        ? Optional.of(
                                "the earlier copy in " + output
                                        + " is missing; mount its disk, or run mesh follow with --keep again to start a new copy")
                        : Optional.empty();
            }
            Place place = known.get();
            // The marker is found if the user has moved the folder to another disk together with its state.
            if (MountPoints.of(output).startsWith(place.mountPoint())
                    || FollowedFolder.hasStateFile(output, place.marker())) {
                return Optional.empty();
            }
            return Optional.of("the disk of " + output + " is not mounted at " + place.mountPoint() + "; mount it"
                    + (unstored.isPresent() ? "" : ", or delete " + file + " to follow without that disk"));
        } catch (IOException e) {
            return Optional.of("the disk of " + output + " cannot be read: " + FileText.sentence(e));
        }
    }

    /** Records the disk of a folder that has just been opened. */
    public void remember(FollowedFolder folder) {
        remember(folder.place());
    }

    void remember(Place place) {
        unstored = Optional.of(place);
        try {
            if (output.resolve(place.mountPoint()).getParent() == null) {
                // A root leaves no bare mount point behind, so it needs no record.
                if (Files.exists(file)) {
                    Files.delete(file);
                }
            } else if (Files.isDirectory(data)) {
                if (!stored().equals(unstored)) {
                    PrivateFiles.createFolders(Objects.requireNonNull(file.getParent()));
                    DurableFiles.replace(file, (place.marker() + "\n" + place.mountPoint()).getBytes(UTF_8));
                }
                unstored = Optional.empty();
            }
        } catch (IOException e) {
            InstallNotes.add("warning: a later run will not notice if the disk of " + output
                    + " is missing, because this one cannot write " + FileText.sentence(e));
        }
    }

    private Optional<Place> stored() {
        try {
            Matcher fields = RECORD.matcher(Files.readString(file));
            return fields.matches() ? Optional.of(new Place(fields.group(2), fields.group(1))) : Optional.empty();
        } catch (IOException none) {
            return Optional.empty();
        }
    }
}
