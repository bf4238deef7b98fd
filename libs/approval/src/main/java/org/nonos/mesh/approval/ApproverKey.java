package org.nonos.mesh.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.text.Normalizer;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.nonos.mesh.proof.ProverKey;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** Holds one maintainer's secret. It is unrelated to any node or realm. */
public final class ApproverKey {

    /** Keys and rings of the proof library belong to a realm, and those of approvals all use this one. */
    static final RealmTag NO_REALM = new RealmTag(0);

    private static final int SEED_BYTES = 32;
    private static final int SALT_BYTES = 16;

    private final byte[] seed;
    private final ProverKey prover;

    ApproverKey(byte[] seed) {
        this.seed = seed;
        this.prover = ProverKey.derive(seed, NO_REALM);
    }

    /** @param random must be cryptographically secure */
    public static ApproverKey generate(RandomGenerator random) {
        return new ApproverKey(draw(SEED_BYTES, random));
    }

    /** @param passphrase is asked only if the key has one */
    public static Decoded<ApproverKey> decode(byte[] bytes, Supplier<String> passphrase) {
        ByteReader in = new ByteReader(bytes);
        boolean sealed = in.flag();
        byte[] salt = in.bytes(sealed ? SALT_BYTES : 0);
        byte[] body = in.bytes(SEED_BYTES + (sealed ? SingleUseCipher.TAG_BYTES : 0));
        return in.finish(() -> sealed ? SingleUseCipher.open(stretch(passphrase.get(), salt), body) : Optional.of(body))
                .then(opened -> opened.map(it -> Decoded.ok(new ApproverKey(it)))
                        .orElseGet(() -> Decoded.refused("wrong-passphrase", "the passphrase is wrong")));
    }

    /** Returns the key without encryption. */
    public byte[] encodeSecret() {
        return new ByteWriter().u8(0).bytes(seed).toArray();
    }

    /** Returns the key encrypted with a passphrase. This takes 64 MiB of memory. */
    public byte[] encodeSealed(String passphrase, RandomGenerator random) {
        byte[] salt = draw(SALT_BYTES, random);
        return new ByteWriter()
                .u8(1)
                .bytes(salt)
                .bytes(SingleUseCipher.seal(stretch(passphrase, salt), seed))
                .toArray();
    }

    /** The parameters are the second recommendation of RFC 9106, section 4. Keyboards compose accents differently, so the text is normalised. */
    private static byte[] stretch(String passphrase, byte[] salt) {
        Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
        argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(64 * 1024)
                .withIterations(3)
                .withParallelism(4)
                .withSalt(salt)
                .build());
        byte[] key = new byte[SEED_BYTES];
        argon2.generateBytes(
                Normalizer.normalize(passphrase, Normalizer.Form.NFC).getBytes(UTF_8), key);
        return key;
    }

    private static byte[] draw(int count, RandomGenerator random) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    public PublicBytes publicKey() {
        return prover.commitment();
    }

    /** Returns the 32 digits by which people compare a public key. */
    public static String fingerprint(PublicBytes publicKey) {
        return Hashes.domain("approval-member", publicKey.toArray()).hex().substring(0, 32);
    }

    ProverKey prover() {
        return prover;
    }

    @Override
    public String toString() {
        return "ApproverKey[]";
    }
}
