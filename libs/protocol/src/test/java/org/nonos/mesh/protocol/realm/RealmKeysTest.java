package org.nonos.mesh.protocol.realm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

class RealmKeysTest {

    private static final String COUNTING = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";

    private final Random random = new Random(1);
    private final String first = RealmKeys.generate(random);
    private final String second = RealmKeys.generate(random);

    /** Python's hmac and Node's crypto have computed these from the specification. */
    @Test
    void aKeyIsASecretInEachSpellingThatAFileCanHave() {
        String hex = RealmKeys.generate(new Random(1));
        RealmKeys keys = RealmKeys.parse(hex.getBytes(StandardCharsets.UTF_8))
                .asOptional()
                .orElseThrow();

        assertThat(keys.asSecrets())
                .map(it -> new String(it.content(), StandardCharsets.UTF_8))
                .containsExactly(
                        hex,
                        hex.toUpperCase(Locale.ROOT),
                        Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex)));
    }

    @Test
    void theVectorsHold() {
        HexFormat hex = HexFormat.of();
        RealmKey key = new RealmKey(hex.parseHex(COUNTING));
        assertThat(key.fingerprint()).isEqualTo("185e867f1a09c84b");
        assertThat(hex.formatHex(key.linkProof(new NodeId(filled("01")), new NodeId(filled("02")), filled("03"))))
                .isEqualTo("b4839952b76796239e536b96b9c2f5f4983fdd4ac8382d8f44e12ae6845cdeea");
        assertThat(key.holderTag(new NodeId(filled("01"))).hex())
                .isEqualTo("bf68379e60523a3ce7a2c87cc82c36cf0cdf0b34154ea0ac2b7e944fddfe46ee");
        assertThat(hex.formatHex(new BeaconSeal(new Realm("nonos")).seal(key, "NONO".getBytes(UTF_8), () -> 0)))
                .isEqualTo("4e4f4e4b28d06ff94e0170ba00000000000000000000000067ffe52c7c15fb34f62673e44b6dba17973f5be3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aFileIsReadAsEditorsAndShellsSaveIt(String encoding) {
        String base64 = Base64.getEncoder().encodeToString(HexFormat.of().parseHex(second));
        String file =
                "\ufeff# fleet\r\n\r\n  " + first.toUpperCase(Locale.ROOT) + " # new\r\n" + base64 + "\r\n" + first;
        assertThat(RealmKeys.parse(file.getBytes(Charset.forName(encoding)))
                        .asOptional()
                        .orElseThrow()
                        .all())
                .containsExactly(
                        new RealmKey(HexFormat.of().parseHex(first)),
                        new RealmKey(HexFormat.of().parseHex(second)));
    }

    @Test
    void oneBadLineRefusesTheFileWithoutQuotingIt() {
        String text = HexFormat.of().formatHex("The quick brown fox jumps over it".getBytes(UTF_8));
        Map.of(
                        "password",
                        "bad-key",
                        second.substring(2),
                        "bad-key",
                        "0".repeat(64),
                        "weak-key",
                        "deadbeef".repeat(8),
                        "weak-key",
                        COUNTING,
                        "weak-key",
                        text,
                        "weak-key")
                .forEach((line, code) -> assertThat(parse(first + "\n" + line).toString())
                        .contains(code, "line 2")
                        .doesNotContain(line, first));
    }

    @Test
    void aFileHasOneToEightKeys() {
        assertThat(IntStream.of(0, 1, 8, 9)
                        .mapToObj(count -> parse(Stream.generate(() -> RealmKeys.generate(random))
                                        .limit(count)
                                        .collect(Collectors.joining("\n", "# keys\n", "")))
                                .refusalCode()))
                .containsExactly("no-key", "", "", "too-many-keys");
    }

    @Test
    void keysPrintAsFingerprints() {
        assertThat(parse(first).asOptional().orElseThrow().toString())
                .hasSize(16)
                .isNotEqualTo(first.substring(0, 16));
    }

    @Test
    void noByteOfASealedBeaconCanBeChanged() {
        RealmKeys keys = parse(first).asOptional().orElseThrow();
        BeaconSeal seal = new BeaconSeal(new Realm("nonos"));
        byte[] sealed = seal.seal(keys.all().getFirst(), new byte[5], random);
        assertThat(seal.open(keys, sealed).isOk()).isTrue();
        for (int at = 0; at < sealed.length; at++) {
            byte[] changed = sealed.clone();
            changed[at] ^= 1;
            assertThat(seal.open(keys, changed).isOk()).isFalse();
        }
    }

    private static Decoded<RealmKeys> parse(String file) {
        return RealmKeys.parse(file.getBytes(UTF_8));
    }

    private static Bytes32 filled(String hex) {
        return Bytes32.of(HexFormat.of().parseHex(hex.repeat(32)));
    }
}
