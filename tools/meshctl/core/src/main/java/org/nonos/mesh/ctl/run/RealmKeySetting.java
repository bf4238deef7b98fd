package org.nonos.mesh.ctl.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.settings.SettingValue;

/** Finds the key file of a closed mesh for commands, which may run in another folder and environment than the node did. */
public record RealmKeySetting(FolderSettings own, Map<String, String> environment) {

    /** Returns the key file of that folder's node, as far as this user may read the folder. */
    public static Optional<Path> find(Path data) {
        try {
            return new RealmKeySetting(FolderSettings.of(data), System.getenv()).file();
        } catch (CtlFailure unreadable) {
            return Optional.empty();
        }
    }

    /** Returns the names, without their folders, that a key file of this folder's node may have. */
    public static Set<String> fileNames(Path data) {
        FolderSettings own = FolderSettings.of(data);
        // A path that the node refuses here may be valid on the machine that the folder came from.
        Stream<String> named = own.written(RealmKeys.SETTING, Map.of()).stream()
                .map(it -> SettingValue.read(RealmKeys.SETTING, SettingValue.Kind.PATH, it, Files::exists)
                        .asOptional()
                        .orElse(it));
        return Stream.of(Stream.of("realm-key"), own.lastKeyFile().map(Path::toString).stream(), named)
                .flatMap(names -> names)
                .map(it -> it.replaceFirst(".*[/\\\\]", ""))
                .collect(Collectors.toSet());
    }

    /** Returns whether the node was closed at its last start, and nothing names its key file now. It then refuses to start. */
    public boolean isLost() {
        return own.lastKeyFile().isPresent() && namedBy(own).isEmpty();
    }

    /** A file that does not exist is returned too, so that a node refuses to start instead of being open. */
    Optional<Path> file() {
        Optional<Path> named = namedBy(own);
        return named.filter(Files::exists).or(own::lastKeyFile).or(() -> named);
    }

    /**
     * Returns the key file for a temporary node in that realm. The key of the user's own mesh stays out of other realms, but the
     * environment can name another file for this command.
     */
    Optional<Path> forGuestIn(Optional<Long> realmTag) {
        Optional<Long> ownTag =
                own.lastRealm().or(() -> own.namedRealm(environment)).map(NodeFacts::tagOf);
        boolean atHome = realmTag.isEmpty() || ownTag.isEmpty() || realmTag.equals(ownTag);
        return namedBy(new FolderSettings(own.data(), Map.of(), List.of()))
                .filter(it -> !own.lastKeyFile().equals(Optional.of(it)))
                .or(() -> file().filter(_ -> atHome));
    }

    private Optional<Path> namedBy(FolderSettings settings) {
        return settings.pathOf(RealmKeys.SETTING, environment).map(RealmKeySetting::toPath);
    }

    /** Returns the absolute path, and refuses a key that was given in its place without printing it. */
    public static Path toPath(String text) {
        if (text.lines().anyMatch(RealmKeys::looksLikeKey)) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    RealmKeys.SETTING + " seems to be the key itself; write the key into a file, and name that file");
        }
        return Path.of(text.startsWith("~/") ? System.getProperty("user.home") + text.substring(1) : text)
                .toAbsolutePath();
    }
}
