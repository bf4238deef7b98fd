package org.nonos.mesh.proof.groth16;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.bls.Scalar;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A proof that snarkjs 0.7.6 made for {@code tiny.circom}, in each form in which people save and mail such files.
 */
class ProofFilesTest {

    private static final String KEY = resource("snarkjs/tiny/verification_key.json");
    private static final String PROOF = resource("snarkjs/tiny/proof.json");
    private static final String INPUTS = resource("snarkjs/tiny/public.json");

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(ProofFilesTest.class.getResourceAsStream("/" + name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static boolean holds(byte[] key, byte[] proof, byte[] inputs) {
        return ok(ProofFiles.readKey(key)).verify(ok(ProofFiles.readProof(proof)), ok(ProofFiles.readInputs(inputs)));
    }

    private static <T> T ok(Decoded<T> decoded) {
        return switch (decoded) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T>(String code, String detail) -> throw new AssertionError(code + ": " + detail);
        };
    }

    private static String refusal(Decoded<?> decoded) {
        return decoded instanceof Decoded.Refused<?>(String code, String detail) ? code + ": " + detail : "read";
    }

    @Test
    void theProofHoldsForItsInputsAlone() {
        assertThat(holds(bytes(KEY), bytes(PROOF), bytes(INPUTS))).isTrue();
        assertThat(holds(bytes(KEY), bytes(PROOF), bytes("[\"104\", \"12\"]"))).isFalse();
        assertThat(holds(bytes(KEY), bytes(PROOF), bytes("[\"11\", \"104\"]"))).isFalse();
    }

    /** Where they come from is told beside them. */
    @Test
    void proofsOfOthersHold() {
        byte[] arkworksKey = bytes(resource("others/arkworks-sui/key.hex"));
        byte[] arkworksProof = bytes(resource("others/arkworks-sui/proof.hex"));
        byte[] snarkjsKey = bytes(resource("others/snarkjs-scrypt/verification_key.json"));
        byte[] snarkjsProof = bytes(resource("others/snarkjs-scrypt/proof.json"));

        assertThat(holds(arkworksKey, arkworksProof, bytes(resource("others/arkworks-sui/inputs.hex"))))
                .isTrue();
        assertThat(holds(arkworksKey, arkworksProof, bytes("[1]"))).isFalse();
        assertThat(holds(snarkjsKey, snarkjsProof, bytes(resource("others/snarkjs-scrypt/public.json"))))
                .isTrue();
        assertThat(holds(snarkjsKey, snarkjsProof, bytes("[92]"))).isFalse();
    }

    @Test
    void editorsMaySaveItInAnyUnicodeWithAMark() {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            List<byte[]> files = Stream.of(KEY, PROOF, INPUTS)
                    .map(text -> ("\ufeff" + text.replace("\n", "\r\n")).getBytes(charset))
                    .toList();
            assertThat(holds(files.get(0), files.get(1), files.get(2)))
                    .as(charset.name())
                    .isTrue();
        }
    }

    @Test
    void aFieldOfOnesOwnIsPassedOverAndACodePageIsNamed() {
        String key = "{\"für\": \"Bürgschaft\"," + KEY.strip().substring(1);
        assertThat(holds(key.getBytes(StandardCharsets.UTF_8), bytes(PROOF), bytes(INPUTS)))
                .isTrue();

        byte[] inCodePage = key.getBytes(Charset.forName("windows-1252"));
        assertThat(refusal(ProofFiles.readKey(inCodePage))).startsWith("not-utf-8: it is not UTF-8");
        assertThat(ProofFiles.json(inCodePage).map(Decoded::refusalCode)).contains("not-utf-8");
    }

    @Test
    void whatStandsAroundTheJsonIsPassedOver() {
        for (String around : List.of("```json\n%s\n```\n", "// tiny, 2026\n%s", "Hello Bob,\n\n%s\n\nBye, Alice")) {
            assertThat(holds(
                            bytes(around.formatted(KEY)),
                            bytes(around.formatted(PROOF)),
                            bytes(around.formatted(INPUTS))))
                    .as(around)
                    .isTrue();
        }
        assertThat(refusal(ProofFiles.readInputs(bytes("// mine\n[1,\n2,]"))))
                .isEqualTo(
                        "bad-json: it is not valid JSON, line 3, character 3: check the commas, brackets and straight double quotes there");
        assertThat(refusal(ProofFiles.readInputs(bytes("[1]\n[2]")))).startsWith("bad-json");
    }

    @Test
    void theCountOfInputsMayBeATextOrHaveAPoint() {
        for (String count : List.of("\"2\"", "2.0")) {
            String key = KEY.replaceFirst("\"nPublic\": *2", "\"nPublic\": " + count);
            assertThat(holds(bytes(key), bytes(PROOF), bytes(INPUTS))).as(count).isTrue();
        }
        assertThat(refusal(ProofFiles.readKey(bytes(KEY.replaceFirst("\"nPublic\": *2", "\"nPublic\": 2.5")))))
                .startsWith("missing-field");
    }

    @Test
    void inputsMayBeTypedAsNumbers() {
        assertThat(holds(bytes(KEY), bytes(PROOF), bytes("[104, 11]"))).isTrue();
    }

    @Test
    void whatArkworksSerializesMayBePrinted() {
        byte[] key = ArkworksFiles.write(ok(SnarkjsFiles.readKey(bytes(KEY))));
        byte[] proof = ArkworksFiles.write(ok(SnarkjsFiles.readProof(bytes(PROOF))));
        byte[] inputs = ArkworksFiles.write(ok(SnarkjsFiles.readInputs(bytes(INPUTS))));
        HexFormat hex = HexFormat.of();
        assertThat(holds(key, proof, inputs)).isTrue();
        assertThat(holds(bytes(hex.formatHex(key) + "\n"), proof, bytes(INPUTS)))
                .as("each file is told by itself")
                .isTrue();
        for (Function<byte[], String> form : List.<Function<byte[], String>>of(
                hex::formatHex,
                file -> "0x" + hex.formatHex(file).toUpperCase(Locale.ROOT),
                file -> hex.formatHex(file).replaceAll("(.{64})", "$1\r\n"),
                HexFormat.ofDelimiter(" ")::formatHex,
                Base64.getEncoder()::encodeToString,
                Base64.getMimeEncoder()::encodeToString)) {
            assertThat(holds(bytes(form.apply(key)), bytes(form.apply(proof)), bytes(form.apply(inputs))))
                    .as(form.apply(inputs))
                    .isTrue();
        }
    }

    /** Once in some ten thousand files, the bytes of a number begin like a text in brackets. */
    @Test
    void numbersThatLookLikeTextAreReadAsNumbers() {
        byte[] number = new byte[Scalar.ENCODED_BYTES];
        Arrays.fill(number, (byte) 0xe9);
        number[0] = '[';
        number[31] = 0x21;
        assertThat(ProofFiles.readInputs(number).asOptional())
                .isEqualTo(ArkworksFiles.readInputs(number).asOptional())
                .isPresent();
    }

    @Test
    void eachFileIsKnownByWhatItHolds() {
        byte[] key = bytes(KEY);
        byte[] proof = bytes(PROOF);
        assertThat(Stream.of(
                                key,
                                proof,
                                bytes(INPUTS),
                                ArkworksFiles.write(ok(SnarkjsFiles.readKey(key))),
                                ArkworksFiles.write(ok(SnarkjsFiles.readProof(proof))),
                                bytes("Dear Bob"))
                        .map(ProofFiles::kind)
                        .map(kind -> kind.map(Enum::name).orElse("")))
                .containsExactly("KEY", "PROOF", "INPUTS", "KEY", "PROOF", "");
    }

    @Test
    void anotherFileIsNamed() {
        assertThat(refusal(ProofFiles.readKey(bytes(KEY.replace("bls12381", "bn128")))))
                .contains("it is on the curve bn128 (BN254)");
        assertThat(refusal(ProofFiles.readKey(bytes("zkey\1\0\0\0" + "x".repeat(200_000)))))
                .contains("it is a proving key; snarkjs zkey export verificationkey makes");
        assertThat(refusal(ProofFiles.readProof(bytes("wtns\2\0\0\0")))).contains("it is a witness");
        assertThat(refusal(ProofFiles.readProof(bytes("Dear Bob, here is the proof."))))
                .isEqualTo("bad-text: it is text, but neither hexadecimal digits nor base64");
        assertThat(refusal(ProofFiles.readKey(new byte[ProofFiles.MAX_BYTES + 1])))
                .startsWith("too-long");
        assertThat(refusal(ProofFiles.readProof(new byte[0]))).isEqualTo("empty: it is empty");
        assertThat(refusal(ProofFiles.readKey(bytes("\n")))).isEqualTo("empty: it is empty");
        assertThat(ProofFiles.kind(new byte[0])).isEmpty();
    }
}
