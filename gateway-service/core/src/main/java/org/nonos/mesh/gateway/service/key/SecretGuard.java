package org.nonos.mesh.gateway.service.key;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.protocol.secret.FoundSecret;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;

/**
 * Refuses to publish a node's secrets. A refusal confirms a guess, so only requests that need the admin token may reach this,
 * and refusals are not logged, counted or reported as events.
 */
public final class SecretGuard {

    private final KnownSecrets known;

    public SecretGuard(KnownSecrets known) {
        this.known = known;
    }

    /** @param files that hold this node's secrets, with the kind of each; those that are missing, or pipes, are skipped */
    public static SecretGuard of(Map<Path, String> files, SecureRandom random) {
        List<KnownSecrets.SecretFile> secrets = new ArrayList<>();
        files.forEach((file, kind) -> {
            if (Files.isRegularFile(file) && Files.isReadable(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    secrets.add(new KnownSecrets.SecretFile(kind, in.readNBytes(KnownSecrets.MAX_FILE_BYTES)));
                } catch (IOException e) {
                    throw DataFolder.unusable(file + " cannot be read", e, file);
                }
            }
        });
        return new SecretGuard(new KnownSecrets(secrets, random.nextLong()));
    }

    /** For content that arrives in pieces. */
    public SecretScanner scanner(String name) {
        return new SecretScanner(known, name);
    }

    /**
     * @param subject begins the refusal's sentence
     * @throws CallFailure if the content holds a secret
     */
    public void check(String subject, byte[] content) {
        SecretScanner scanner = scanner("");
        scanner.update(content, 0, content.length);
        scanner.finish().ifPresent(found -> {
            throw refusal(subject, found);
        });
    }

    /** The same for text. */
    public void check(String subject, String text) {
        check(subject, text.getBytes(UTF_8));
    }

    /** The answer to a request that would publish this. */
    public static CallFailure refusal(String subject, FoundSecret found) {
        return CallFailure.badRequest(
                ErrorCodes.CONTAINS_SECRET,
                subject + " contains " + found.describe()
                        + ", so nothing was published. Remove the secret and try again.");
    }
}
