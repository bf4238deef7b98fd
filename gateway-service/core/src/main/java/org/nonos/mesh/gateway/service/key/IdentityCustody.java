package org.nonos.mesh.gateway.service.key;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.identity.Passphrase;
import org.nonos.mesh.gateway.identity.SealedSeed;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.platform.migration.Migration;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.secret.SecretText;
import org.nonos.mesh.protocol.wire.Decoded;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * The identity key of this node and the lock on its folder. The folder is 0700, the files in it 0600, and the node does
 * not start when they are not: a key that others could read is not this node's alone.
 *
 * @param passphraseBesideKey whether the passphrase lies in the same folder, so that whoever copies the folder has both
 */
public record IdentityCustody(IdentityKey key, DataFolder folder, boolean passphraseBesideKey)
        implements AutoCloseable {

    public static final String KEY_FILE = "identity.key";
    static final String OWN_PASSPHRASE_FILE = "passphrase";
    private static final Logger LOG = LoggerFactory.getLogger(IdentityCustody.class);

    interface Sealing {
        SealedSeed seal(byte[] seed, Passphrase passphrase, byte[] salt, byte[] nonce);
    }

    /**
     * Opens the folder, converts what an earlier release has stored there, and opens the key. The first start makes both.
     *
     * @param passphraseFile the operator's own, which replaces one beside the key; null: a random one is kept there
     * @param migrations are the steps of the core and of all features, in order
     * @throws OperatorError with one sentence, for everything that an operator can mend
     */
    public static IdentityCustody open(
            Path folderPath,
            @Nullable Path passphraseFile,
            SecureRandom random,
            List<Migration<GatewayData>> migrations) {
        DataFolder folder = DataFolder.open(folderPath);
        try {
            Supplier<IdentityKey> key = SingletonSupplier.of(() -> openKey(folderPath, passphraseFile, random))::obtain;
            List<Migration<GatewayData>> steps = new ArrayList<>(migrations);
            steps.addFirst(new OldPassphrases(passphraseFile, random));
            folder.migrate(steps, new GatewayData(folderPath, key));
            return new IdentityCustody(key.get(), folder, passphraseFile == null);
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    private static IdentityKey openKey(Path folderPath, @Nullable Path passphraseFile, SecureRandom random) {
        try {
            // A passphrase that is drawn at random just now needs no stretching.
            Sealing first = passphraseFile == null && !Files.exists(folderPath.resolve(OWN_PASSPHRASE_FILE))
                    ? SealedSeed::sealUnstretched
                    : SealedSeed::seal;
            Path named = passphraseFile != null ? passphraseFile : ownPassphrase(folderPath, random);
            try (Passphrase passphrase = PassphraseFile.read(named)) {
                Path file = folderPath.resolve(KEY_FILE);
                return Files.exists(file)
                        ? reopen(file, named, passphrase, random)
                        : create(file, named, passphrase, first, random);
            }
        } catch (IOException e) {
            throw DataFolder.unusable("the identity key in " + folderPath + " cannot be used", e, folderPath);
        } catch (StoreException e) {
            throw DataFolder.unusable("the identity key in " + folderPath + " cannot be used", e);
        }
    }

    private static IdentityKey reopen(Path file, Path passphraseFile, Passphrase passphrase, SecureRandom random)
            throws IOException {
        DataFolder.refuseOpenPermissions(file);
        if (closed(file).secret() == SealedSeed.Secret.BYTES
                && passphrase.text().isOk()) {
            // The operator has saved the file as UTF-8 at last, so the key's migration can be finished.
            OldPassphrases.convert(file, passphraseFile, passphrase, random);
        }
        return switch (closed(file).unseal(passphrase)) {
            case Decoded.Ok<byte[]>(byte[] seed) -> {
                warnIfNoText(passphraseFile, passphrase);
                yield keyOf(seed);
            }
            case Decoded.Refused<byte[]> refused ->
                replaceOwnPassphrase(file, passphraseFile, passphrase, random)
                        .orElseThrow(() -> refusal(file, passphraseFile, refused));
        };
    }

    /** Encrypts the key with the operator's passphrase, if the one beside it still opens it. */
    private static Optional<IdentityKey> replaceOwnPassphrase(
            Path file, Path passphraseFile, Passphrase passphrase, SecureRandom random) throws IOException {
        Path own = file.resolveSibling(OWN_PASSPHRASE_FILE);
        if (!Files.exists(own)
                || Files.isSameFile(own, passphraseFile)
                || passphrase.text().asOptional().isEmpty()) {
            return Optional.empty();
        }
        DataFolder.refuseOpenPermissions(own);
        try (Passphrase previous = PassphraseFile.read(own)) {
            if (!(closed(file).unseal(previous) instanceof Decoded.Ok<byte[]>(byte[] seed))) {
                return Optional.empty();
            }
            // In this order, a crash leaves a key that the same settings open.
            seal(file, seed, passphrase, SealedSeed::seal, random);
            Files.delete(own);
            LOG.warn(
                    "{} now opens only with the passphrase in {}, so keep a copy of that; earlier backups still open without it",
                    file,
                    passphraseFile);
            return Optional.of(keyOf(seed));
        }
    }

    private static IdentityKey create(
            Path file, Path passphraseFile, Passphrase passphrase, Sealing sealing, SecureRandom random) {
        if (passphrase.text() instanceof Decoded.Refused<byte[]> refused) {
            throw refusal(file, passphraseFile, refused);
        }
        byte[] seed = bytes(random, IdentityKey.SEED_BYTES);
        seal(file, seed, passphrase, sealing, random);
        return keyOf(seed);
    }

    static SealedSeed closed(Path file) throws IOException {
        return switch (SealedSeed.decode(Files.readAllBytes(file))) {
            case Decoded.Ok<SealedSeed>(SealedSeed closed) -> closed;
            case Decoded.Refused<SealedSeed> refused ->
                throw new OperatorError(
                        "identity-key-damaged",
                        file + " is damaged (" + refused.code()
                                + "); restore it from a backup, or move it away to start as a new node");
        };
    }

    private static void warnIfNoText(Path passphraseFile, Passphrase passphrase) {
        if (passphrase.text() instanceof Decoded.Refused<byte[]> refused) {
            LOG.warn(
                    "the passphrase file {} {}; until then only its exact bytes open the identity key",
                    passphraseFile,
                    refused.detail());
        }
    }

    static void seal(Path file, byte[] seed, Passphrase passphrase, Sealing sealing, SecureRandom random) {
        byte[] salt = bytes(random, SealedSeed.SALT_BYTES);
        byte[] nonce = bytes(random, SealedSeed.NONCE_BYTES);
        DataFolder.replacePrivateFile(
                file, sealing.seal(seed, passphrase, salt, nonce).encode());
    }

    private static IdentityKey keyOf(byte[] seed) {
        try {
            return new IdentityKey(seed);
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    private static OperatorError refusal(Path file, Path passphraseFile, Decoded.Refused<?> why) {
        return why.code().equals("wrong-passphrase")
                ? new OperatorError(
                        why.code(),
                        "the passphrase does not open " + file
                                + "; set mesh.gateway.passphrase-file to a file with the passphrase that the key was created with")
                : new OperatorError("passphrase-no-text", "the passphrase file " + passphraseFile + " " + why.detail());
    }

    private static Path ownPassphrase(Path folder, SecureRandom random) throws IOException {
        Path file = folder.resolve(OWN_PASSPHRASE_FILE);
        if (!Files.exists(file)) {
            if (Files.exists(folder.resolve(KEY_FILE))) {
                throw new OperatorError(
                        "passphrase-missing",
                        "the identity key needs its passphrase; set mesh.gateway.passphrase-file to a file that holds it");
            }
            String text = SecretText.generate(random);
            DataFolder.replacePrivateFile(file, text.getBytes(StandardCharsets.US_ASCII));
        }
        DataFolder.refuseOpenPermissions(file);
        return file;
    }

    private static byte[] bytes(SecureRandom random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    @Override
    public void close() {
        folder.close();
    }

    @Override
    public String toString() {
        return "IdentityCustody[" + key.nodeId() + "]";
    }

    /** Whether an identity was made in that folder before. */
    public static boolean existsIn(Path folder) {
        return Files.exists(folder.resolve(KEY_FILE));
    }
}
