package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.zone.TestZone.ADDRESS;
import static org.nonos.mesh.zone.TestZone.DAY;
import static org.nonos.mesh.zone.TestZone.KEY;
import static org.nonos.mesh.zone.TestZone.NOW;
import static org.nonos.mesh.zone.TestZone.REALM;
import static org.nonos.mesh.zone.TestZone.ROOT;
import static org.nonos.mesh.zone.TestZone.assertRefused;
import static org.nonos.mesh.zone.TestZone.ok;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.modes.GCMBlockCipher;
import org.bouncycastle.crypto.params.AEADParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.bouncycastle.util.test.FixedSecureRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Builds the specification's vectors field by field with Bouncy Castle; the library, with the JDK, must give the same bytes. */
class KnownAnswersTest {

    private static final byte[] ADDRESS_BYTES = join(
            Arrays.copyOf(sha256(domain("zone", hex("01"), publicKey(from(0)))), 20),
            Arrays.copyOf(hkdf("zone-read-secret", from(0)), 16));

    @Test
    void addressMatches() throws IOException {
        assertThat(ADDRESS.secretText()).isEqualTo(address(1));
        assertRefused(ZoneLink.parse(address(2)), "unknown-version");
        assertSpecified("address", address(1));
    }

    @Test
    void packAndHeadMatch(@TempDir Path folder) throws Exception {
        DiskPacks packs = new DiskPacks(folder);
        ZoneWriter writer = ZoneWriter.fresh(packs, TestZone.counting(160));
        writer.add(new ZoneEntry("a", ZoneEntry.Kind.EXECUTABLE, 65_536), new ByteArrayInputStream(new byte[65_536]));
        Snapshot written = writer.finishSingleFile().snapshot();
        Snapshot files =
                new Snapshot(List.of(Bytes32.of(from(192))), written.lastPack().key(), written.root());
        ZoneContent content = new ZoneContent(
                Optional.of(files), Optional.empty(), Map.of(new Label("me"), new LabelTarget.Zone(ADDRESS)));
        HeadSettings settings = new HeadSettings(REALM, 7 * DAY, 5, List.of(NodeId.of(from(224))));

        assertThat(packs.file(written.packs().getFirst())).hasBinaryContent(pack());
        assertThat(ok(KEY.publish(Optional.empty(), content, settings, NOW, TestZone.counting(96)))
                        .encode())
                .isEqualTo(head());
        assertThat(ok(ok(ZoneHead.decode(head())).open(ADDRESS))).isEqualTo(content);
        assertSpecified("pack", HexFormat.of().formatHex(sha256(pack())));
        assertSpecified("head", HexFormat.of().formatHex(sha256(head())));
    }

    @Test
    @Tag("slow")
    void theBrowsersReaderReadsThem(@TempDir Path folder) throws Exception {
        Files.write(folder.resolve(HexFormat.of().formatHex(from(192))), pack());

        BrowserReader.ask("head", "#mesh:" + address(1), head(), NOW, folder);

        assertThat(BrowserReader.ask("walk", ""))
                .isEqualTo("61:executable:" + HexFormat.of().formatHex(sha256(new byte[65_536])));
        assertRefused(() -> BrowserReader.ask("link", "#mesh:" + address(2)), "unknown-version");
    }

    /** Within the Ed25519 and the ML-DSA signature of the certificate, and then of the head. All other signatures are valid. */
    @ParameterizedTest
    @ValueSource(ints = {4_010, 5_000, 13_050, 14_000})
    @Tag("slow")
    void bothReadersVerifyAllFourSignatures(int position) throws CryptoException {
        byte[] altered = head();
        altered[position] ^= 1;
        byte[] head =
                position < 13_011 ? signed(from(32), "zone-head", Arrays.copyOf(altered, 13_011), from(128)) : altered;

        assertRefused(ZoneHead.decode(head), "bad-signature");
        assertRefused(() -> BrowserReader.ask("head", "#mesh:" + address(1), head, NOW, ""), "bad-signature");
    }

    @Test
    void aStoredRootKeyMatches() {
        assertThat(ROOT.encodeSecret())
                .isEqualTo(
                        join("NMZR1".getBytes(UTF_8), hex("0020"), from(0), sha256(domain("zone-key-file", from(0)))));
    }

    private static void assertSpecified(String name, String value) throws IOException {
        assertThat(Files.readString(Path.of("../../docs/spec/zones.md"))).containsPattern(name + " +" + value);
    }

    private static String address(int version) {
        int hash = ByteBuffer.wrap(sha256(domain("zone-address", ADDRESS_BYTES, new byte[] {(byte) version})))
                .getInt();
        return Base32.encode(join(
                        ADDRESS_BYTES,
                        ByteBuffer.allocate(4)
                                .putInt(hash & 0xfffffc00 | version << 5)
                                .array()))
                .substring(0, 63);
    }

    private static byte[] pack() throws CryptoException {
        byte[] entryPage = hex("0001 61 02 0000000000010000");
        byte[] extentPage = hex("00 00000000 00010000 00000000");
        byte[] root = join(
                hex("01"),
                hex("0001  00 00010000 0000000c 00000000  0001 61  0001 0000000000010000"),
                hex("0001  00 0001000c 0000000d 00000000  0001 0000000000010000"));
        byte[] second = Arrays.copyOf(join(new byte[16], entryPage, extentPage, root), 72_358 - 65_536 - 16);
        return join(gcm(from(160), 0, new byte[65_520]), gcm(from(160), 1, second));
    }

    private static byte[] head() throws CryptoException {
        byte[] certificate = signed(
                from(0),
                "zone-certificate",
                join(hex("01 01"), publicKey(from(0)), hex("00000001"), publicKey(from(32))),
                from(64));
        byte[] content = join(
                hex("0059"), from(160), hex("00 00010019 00000036 00000000  00  0002 6d65 01 0024"), ADDRESS_BYTES);
        byte[] fields = join(
                certificate,
                REALM.tag(),
                ByteBuffer.allocate(20).putInt(1).putLong(NOW).putLong(7 * DAY).array(),
                hex("00 05 01"),
                from(224),
                hex("01"),
                from(192),
                from(96),
                gcm(hkdf("zone-content", join(ADDRESS_BYTES, from(96))), 0, Arrays.copyOf(content, 3_056)));
        return signed(from(32), "zone-head", Arrays.copyOf(fields, 13_011), from(128));
    }

    private static byte[] signed(byte[] seed, String domain, byte[] fields, byte[] random) throws CryptoException {
        byte[] message = domain(domain, fields);
        Ed25519Signer classical = new Ed25519Signer();
        classical.init(true, ed25519(seed));
        classical.update(message, 0, message.length);
        MLDSASigner postQuantum = new MLDSASigner();
        postQuantum.init(true, new ParametersWithRandom(mlDsa(seed), new FixedSecureRandom(random)));
        postQuantum.update(message, 0, message.length);
        return join(fields, classical.generateSignature(), postQuantum.generateSignature());
    }

    private static byte[] publicKey(byte[] seed) {
        return join(
                ed25519(seed).generatePublicKey().getEncoded(),
                mlDsa(seed).getPublicKeyParameters().getEncoded());
    }

    private static Ed25519PrivateKeyParameters ed25519(byte[] seed) {
        return new Ed25519PrivateKeyParameters(hkdf("zone-key/Ed25519", seed));
    }

    private static MLDSAPrivateKeyParameters mlDsa(byte[] seed) {
        return new MLDSAPrivateKeyParameters(MLDSAParameters.ml_dsa_65, hkdf("zone-key/ML-DSA-65", seed));
    }

    private static byte[] gcm(byte[] key, int counter, byte[] plain) throws CryptoException {
        var cipher = GCMBlockCipher.newInstance(AESEngine.newInstance());
        cipher.init(
                true,
                new AEADParameters(
                        new KeyParameter(key),
                        128,
                        ByteBuffer.allocate(12).putInt(8, counter).array()));
        byte[] out = new byte[plain.length + 16];
        cipher.doFinal(out, cipher.processBytes(plain, 0, plain.length, out, 0));
        return out;
    }

    private static byte[] hkdf(String purpose, byte[] input) {
        HKDFBytesGenerator generator = new HKDFBytesGenerator(new SHA256Digest());
        generator.init(new HKDFParameters(input, null, ("nonos-mesh-v1/" + purpose).getBytes(UTF_8)));
        byte[] out = new byte[32];
        generator.generateBytes(out, 0, out.length);
        return out;
    }

    private static byte[] sha256(byte[] input) {
        SHA256Digest digest = new SHA256Digest();
        digest.update(input, 0, input.length);
        byte[] out = new byte[32];
        digest.doFinal(out, 0);
        return out;
    }

    private static byte[] domain(String name, byte[]... parts) {
        return join(("nonos-mesh-v1/" + name + "\0").getBytes(UTF_8), join(parts));
    }

    private static byte[] from(int first) {
        byte[] bytes = new byte[32];
        TestZone.counting(first).nextBytes(bytes);
        return bytes;
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
