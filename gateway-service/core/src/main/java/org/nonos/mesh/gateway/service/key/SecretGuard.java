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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.secret.FoundSecret;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;

/**
 * Refuses to publish a node's secrets. A refusal confirms a guess, so only requests that need the admin token may reach this,
 * and refusals are not logged, counted or reported as events.
 */
public final class SecretGuard {

    private record Searched(
            RealmKeys keys, List<KnownSecrets.SecretFile> tokens, KnownSecrets all, KnownSecrets unguessable) {}

    private final Supplier<KnownSecrets> known;
    private final Supplier<KnownSecrets> unguessable;

    public SecretGuard(KnownSecrets known) {
        this(() -> known, () -> KnownSecrets.NONE);
    }

    private SecretGuard(Supplier<KnownSecrets> known, Supplier<KnownSecrets> unguessable) {
        this.known = known;
        this.unguessable = unguessable;
    }

    /**
     * @param files that hold this node's secrets, with the kind of each; those that are missing, or pipes, are skipped
     * @param tokens returns the secrets that the operator can replace while the node runs
     */
    public static SecretGuard of(
            Map<Path, String> files,
            Supplier<RealmKeys> realmKeys,
            Supplier<List<KnownSecrets.SecretFile>> tokens,
            SecureRandom random) {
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
        KnownSecrets fixed = new KnownSecrets(secrets, random.nextLong());
        KnownSecrets none = new KnownSecrets(List.of(), random.nextLong());
        AtomicReference<Searched> cached = new AtomicReference<>(new Searched(RealmKeys.NONE, List.of(), fixed, none));
        Supplier<Searched> current = () -> cached.updateAndGet(last -> {
            RealmKeys keys = realmKeys.get();
            List<KnownSecrets.SecretFile> present = tokens.get();
            return last.keys().equals(keys) && last.tokens().equals(present)
                    ? last
                    : new Searched(keys, present, fixed.and(present).and(keys.asSecrets()), none.and(keys.asSecrets()));
        });
        return new SecretGuard(() -> current.get().all(), () -> current.get().unguessable());
    }

    /** Returns a guard for callers without the admin token. It finds only what nobody can guess: realm keys, and the formats of secrets. */
    public SecretGuard withoutGuessable() {
        return new SecretGuard(unguessable, unguessable);
    }

    /** For content that arrives in pieces. */
    public SecretScanner scanner(String name) {
        return new SecretScanner(known.get(), name);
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
