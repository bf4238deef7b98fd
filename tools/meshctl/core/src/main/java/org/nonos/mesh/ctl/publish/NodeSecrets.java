package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.run.RealmKeySetting;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.secret.FoundSecret;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;

/** The secrets of the user's node, as far as this process can read them. The node itself knows the rest, and checks again. */
public final class NodeSecrets {

    private NodeSecrets() {}

    /** @param token the one in use, if it does not come from the data folder */
    public static KnownSecrets of(Path data, Optional<String> token) {
        List<KnownSecrets.SecretFile> files = new ArrayList<>();
        KnownSecrets.DATA_FOLDER_FILES.forEach((name, kind) -> files.add(secretFile(kind, data.resolve(name))));
        token.ifPresent(it -> files.add(new KnownSecrets.SecretFile("this node's token", it.getBytes(UTF_8))));
        passphraseFile(data).ifPresent(it -> files.add(secretFile("this node's passphrase", it)));
        RealmKeySetting.find(data)
                .flatMap(file ->
                        RealmKeys.parse(head(file, RealmKeys.MAX_FILE_BYTES)).asOptional())
                .ifPresent(keys -> files.addAll(keys.asSecrets()));
        return new KnownSecrets(files, new SecureRandom().nextLong());
    }

    /** Returns nothing if this user may not read the settings. */
    private static Optional<Path> passphraseFile(Path data) {
        try {
            return FolderSettings.of(data)
                    .pathOf("mesh.gateway.passphrase-file", System.getenv())
                    .map(data::resolve);
        } catch (CtlFailure | InvalidPathException _) {
            return Optional.empty();
        }
    }

    static boolean isDataFolder(Path folder) {
        byte[] key = head(folder.resolve("gateway/identity.key"), KnownSecrets.MAX_FILE_BYTES);
        SecretScanner scanner = new SecretScanner(KnownSecrets.NONE, "");
        scanner.update(key, 0, key.length);
        return scanner.finish().isPresent();
    }

    static void refuse(Path file, Optional<FoundSecret> secret) {
        if (secret.isPresent()) {
            throw new CheckFailure(
                    ExitCode.FAILED,
                    done -> (file.equals(Source.STANDARD_INPUT) ? "standard input" : file) + " contains "
                            + secret.get().describe() + ", so nothing was " + done
                            + "; remove the secret and try again");
        }
    }

    private static KnownSecrets.SecretFile secretFile(String kind, Path file) {
        return new KnownSecrets.SecretFile(kind, head(file, KnownSecrets.MAX_FILE_BYTES));
    }

    /** Empty if there is no such file for this user. */
    private static byte[] head(Path file, int maxBytes) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return new byte[0];
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(maxBytes);
        } catch (IOException e) {
            throw FileTrouble.reading(file, e);
        }
    }
}
