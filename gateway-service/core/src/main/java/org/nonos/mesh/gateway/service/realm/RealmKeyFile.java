package org.nonos.mesh.gateway.service.realm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads the key file by its path each time, so it follows the links that Kubernetes swaps. Its mode is the operator's affair. */
public final class RealmKeyFile {

    /** This file in the gateway's folder lists the fingerprints of the keys that the node has last used. */
    private static final String USED_FILE = "realm-key-ids";

    private final Path path;
    private final Optional<Path> used;
    private Optional<Decoded<RealmKeys>> previous = Optional.empty();

    RealmKeyFile(Path path) {
        this(path, Optional.empty());
    }

    RealmKeyFile(Path path, MeshProperties mesh) {
        this(path, Optional.of(mesh.folder(Layer.GATEWAY).resolve(USED_FILE)));
    }

    private RealmKeyFile(Path path, Optional<Path> used) {
        this.path = path.toAbsolutePath();
        this.used = used;
    }

    /** Records the keys in use, so that a line which joins one of them with another is refused, also at the next start. */
    void remember(RealmKeys keys) {
        try {
            if (used.isPresent() && !lastUsed().equals(keys.fingerprints())) {
                Files.write(used.get(), keys.fingerprints());
            }
        } catch (IOException _) {
            // A full disk must not keep a key from being replaced.
        }
    }

    private List<String> lastUsed() {
        try {
            return used.isPresent() ? Files.readAllLines(used.get()) : List.of();
        } catch (IOException _) {
            return List.of();
        }
    }

    /**
     * Returns the keys with which the node starts, and writes nothing.
     *
     * @throws OperatorError if the file is unusable, or if a node that was closed would start open
     */
    public static RealmKeys atStart(MeshProperties mesh) {
        Path named = mesh.realmKeyFile();
        if (named == null) {
            requireNeverClosed(mesh);
            return RealmKeys.NONE;
        }
        if (named.toString().lines().anyMatch(it -> RealmKeys.looksLikeKey(it.strip())) && !Files.exists(named)) {
            throw new OperatorError(
                    "realm-key-unusable",
                    RealmKeys.SETTING + " seems to be the key itself; write the key into a file, and name that file");
        }
        return switch (new RealmKeyFile(named, mesh).read()) {
            case Decoded.Ok<RealmKeys>(RealmKeys keys) -> keys;
            case Decoded.Refused<RealmKeys>(String _, String detail) ->
                throw new OperatorError(
                        "realm-key-unusable",
                        RealmKeys.SETTING + " names " + named.toAbsolutePath() + ", which " + detail
                                + (named.isAbsolute()
                                        ? ""
                                        : "; a relative path begins in the folder from which the node is started")
                                + "; copy the file from a member of the mesh, or make a key for a new mesh with openssl rand -hex 32");
        };
    }

    private static void requireNeverClosed(MeshProperties mesh) {
        if (Files.exists(markOf(mesh))) {
            throw new OperatorError(
                    "mesh-is-closed",
                    "this node has run in a closed mesh, and without its key it would serve that mesh's capsules to anybody; set "
                            + RealmKeys.SETTING + " again, or delete " + markOf(mesh) + " to open the node");
        }
    }

    /** Records that the node is closed. An unchanged mark is not written again, so a full disk does not stop a restart. */
    public static void mark(MeshProperties mesh) {
        Path named = mesh.realmKeyFile();
        if (named == null) {
            return;
        }
        Path mark = markOf(mesh);
        byte[] text = (named.toAbsolutePath() + "\n").getBytes(UTF_8);
        try {
            if (!Files.exists(mark) || !Arrays.equals(Files.readAllBytes(mark), text)) {
                DataFolder.replacePrivateFile(mark, text);
            }
        } catch (IOException e) {
            throw DataFolder.unusable(mark + " cannot be read", e, mark);
        } catch (StoreException e) {
            throw DataFolder.unusable(mark + " cannot be written", e);
        }
    }

    private static Path markOf(MeshProperties mesh) {
        return mesh.folder(Layer.GATEWAY).resolve(RealmKeys.MARK_FILE);
    }

    Path path() {
        return path;
    }

    /** Returns a reading only if the previous one was the same, because a file that is half written may lack a key. */
    Optional<Decoded<RealmKeys>> poll() {
        Optional<Decoded<RealmKeys>> reading = Optional.of(read());
        boolean settled = reading.equals(previous);
        previous = reading;
        return settled ? reading : Optional.empty();
    }

    private Decoded<RealmKeys> read() {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            return Decoded.refused("no-file", "is a folder, pipe or device, and not a file");
        }
        try (InputStream in = Files.newInputStream(path)) {
            return RealmKeys.parse(in.readNBytes(RealmKeys.MAX_FILE_BYTES + 1))
                    .then(keys -> keys.joins(lastUsed())
                            ? Decoded.refused(
                                    "joined-keys",
                                    "has two keys in one line of 128 digits, between which a line break is missing")
                            : Decoded.ok(keys));
        } catch (NoSuchFileException e) {
            return Decoded.refused("missing", "does not exist");
        } catch (AccessDeniedException e) {
            return Decoded.refused("denied", "is not readable by the node's user");
        } catch (IOException e) {
            return Decoded.refused("unreadable", "cannot be read (" + e.getMessage() + ")");
        }
    }
}
