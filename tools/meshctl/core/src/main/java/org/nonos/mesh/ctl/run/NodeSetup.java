package org.nonos.mesh.ctl.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.UnixGroups;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.login.SystemService;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.text.Quotes;

/**
 * Writes a mesh's name and key into a node's settings, for {@code mesh init} and {@code mesh join}.
 *
 * @param data is the data folder through which commands reach the node
 */
public record NodeSetup(Path data) {

    private static final String REALM = "mesh.realm";
    private static final String OPEN_REALM = "nonos";

    /** Chooses the package's system service for root, unless root has named a data folder or runs a node of its own. */
    public static NodeSetup ofService(Path data) {
        return new NodeSetup(
                isUsual(data)
                                && SystemService.isManageable()
                                && !FolderSettings.of(data).wasStartedByHand()
                        ? SystemService.JOBS_DATA
                        : data);
    }

    /** Chooses the system service only if root has set that service up with a command, and has no other node. */
    public static NodeSetup of(Path data) {
        return isUsual(data)
                        && Files.exists(SystemService.JOBS_DATA)
                        && Files.notExists(data.resolve("gateway"))
                        && Files.notExists(data.resolve("mesh.properties"))
                ? ofService(data)
                : new NodeSetup(data);
    }

    private static boolean isUsual(Path data) {
        return data.equals(Path.of(System.getProperty("user.home"), ".nonos-mesh"));
    }

    public boolean isSystem() {
        return data.equals(SystemService.JOBS_DATA);
    }

    private Path folder() {
        return isSystem() ? SystemService.SETTINGS : data;
    }

    public Optional<Path> keyFile() {
        return RealmKeySetting.find(folder());
    }

    /** Returns whether the node's settings already have one of the mesh's keys. Keys of another mesh are never replaced. */
    public boolean isMemberOf(ClosedRealm realm) {
        requireNoOtherRealm(realm.name());
        Optional<Path> present =
                keyFile().or(() -> Optional.of(folder().resolve("realm-key")).filter(Files::exists));
        if (present.filter(it -> Collections.disjoint(ClosedRealm.read("", it).fingerprints(), realm.fingerprints()))
                .isPresent()) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "this node already has another realm key in " + present.orElseThrow()
                            + ", which was left as it is; to change the key or the mesh, edit that file");
        }
        return keyFile().isPresent() && isIn(realm.name());
    }

    /** Stores the key before the settings name it, so that the same command can finish an interrupted one. */
    public void enter(ClosedRealm realm) throws IOException, InterruptedException {
        if (isMemberOf(realm)) {
            return;
        }
        NodeFolder.make(data);
        Path file = keyFile().orElse(folder().resolve("realm-key").toAbsolutePath());
        if (Files.notExists(file)) {
            DurableFiles.create(file, realm.keyFile());
        }
        if (isSystem() && file.startsWith(folder())) {
            SystemService.letNodeRead(file);
        }
        set(Map.of(REALM, new Realm(realm.name()).setting(), RealmKeys.SETTING, file.toString()));
        System.err.println("stored the key of the closed mesh " + PeerText.plain(realm.name()) + " in " + file);
    }

    /** Names a mesh, and leaves the node's key as it is. */
    public void enter(String realm) throws IOException {
        requireNoOtherRealm(realm);
        if (!isIn(realm)) {
            set(Map.of(REALM, realm));
        }
    }

    public long realmTag() {
        return NodeFacts.tagOf(new Realm(realmName()));
    }

    private String realmName() {
        return FolderSettings.of(folder())
                .namedRealm(System.getenv())
                .map(Realm::name)
                .orElse(OPEN_REALM);
    }

    /** The settings may name the same realm by its tag. */
    private boolean isIn(String realm) {
        return realmTag() == NodeFacts.tagOf(new Realm(realm));
    }

    private void requireNoOtherRealm(String realm) {
        if (!isIn(realm) && !isIn(OPEN_REALM)) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "this node belongs to the mesh " + realmName() + ", and not to " + PeerText.plain(realm)
                            + "; to move it, remove " + REALM + " from " + folder().resolve("mesh.properties")
                            + " or from the options of mesh up");
        }
    }

    /** The operator's other lines stay, and so do the file's mode and group. */
    private void set(Map<String, String> values) throws IOException {
        Path file = folder().resolve("mesh.properties");
        boolean existed = Files.exists(file);
        String kept = (existed ? TextInput.read(file, FolderSettings.MAX_FILE_BYTES) : "")
                .lines()
                .filter(line -> values.keySet().stream()
                        .noneMatch(key -> line.matches("(?s)\\h*\\w.*")
                                && FolderSettings.isNameOf(key, line.strip().split("[=:\\h]", 2)[0])))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        String added = new TreeMap<>(values)
                .entrySet().stream()
                        .map(it -> it.getKey() + "=" + written(it.getValue()) + "\n")
                        .collect(Collectors.joining());
        Path real = existed ? file.toRealPath() : file;
        Path part = Path.of(real + ".new");
        DurableFiles.replace(part, (added + kept).getBytes(UTF_8));
        if (existed) {
            UnixGroups.copy(real, part);
            UnixModes.set(part, UnixModes.of(real));
        }
        DurableFiles.commit(part, real);
    }

    /** Escapes a value for the settings file, in which a backslash escapes and a # may begin a comment. */
    public static String written(String value) {
        String escaped = value.replace("\\", "\\\\");
        String quote = value.contains("\"") ? "'" : "\"";
        return value.indexOf('#') < 0 && Quotes.closing(value) < 0 ? escaped : quote + escaped + quote;
    }
}
