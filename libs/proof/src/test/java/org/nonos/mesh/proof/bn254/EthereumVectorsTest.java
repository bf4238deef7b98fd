package org.nonos.mesh.proof.bn254;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Runs Besu's vectors for EIP-196 and EIP-197 from the folder that CONTRIBUTING.md describes. */
class EthereumVectorsTest {

    private static final String FOLDER =
            System.getProperty("published.vectors", System.getenv().getOrDefault("PUBLISHED_VECTORS", ""));

    @Test
    void additionsAgree() throws IOException {
        check(
                "g1_add",
                109,
                input -> g1(input, 0).flatMap(a -> g1(input, 64).map(a::plus)).map(G1::encode));
    }

    @Test
    void multiplicationsAgree() throws IOException {
        check(
                "g1_mul",
                108,
                input -> g1(input, 0)
                        .map(a -> a.times(new BigInteger(1, padded(input, 64, 32)))
                                .encode()));
    }

    @Test
    void pairingsAgree() throws IOException {
        check("pairing", 15, EthereumVectorsTest::pairing);
    }

    private static Optional<byte[]> pairing(byte[] input) {
        List<Pairing.Pair> pairs = new ArrayList<>();
        for (int at = 0; at < input.length; at += 192) {
            Optional<G1> first = g1(input, at);
            Optional<G2> second = G2.decode(padded(input, at + 64, 128)).asOptional();
            if (first.isEmpty() || second.isEmpty()) {
                return Optional.empty();
            }
            pairs.add(new Pairing.Pair(first.get(), new Lines(second.get())));
        }
        return Optional.of(Bn254.bytes(
                Pairing.finalExponentiation(Pairing.millerLoop(pairs)).isOne() ? BigInteger.ONE : BigInteger.ZERO));
    }

    /** Ethereum takes zeros for the identity, which our decoder refuses on purpose. */
    private static Optional<G1> g1(byte[] input, int at) {
        byte[] point = padded(input, at, 64);
        return Arrays.equals(point, new byte[64])
                ? Optional.of(G1.GENERATOR.times(BigInteger.ZERO))
                : G1.decode(point).asOptional();
    }

    private static byte[] padded(byte[] input, int at, int length) {
        return Arrays.copyOfRange(Arrays.copyOf(input, at + length), at, at + length);
    }

    private static void check(String name, int rows, Function<byte[], Optional<byte[]>> operation) throws IOException {
        Assumptions.assumeFalse(
                FOLDER.isEmpty(), "Set PUBLISHED_VECTORS to the folder that CONTRIBUTING.md describes.");
        List<String> lines = Files.readAllLines(
                Path.of("../..").resolve(FOLDER).resolve("proofs-bn254/eip-196-197/eip196_" + name + ".csv"));
        assertThat(lines.subList(1, lines.size())).hasSize(rows).allSatisfy(line -> {
            String[] columns = line.replace("0x", "").split(",", -1);
            assertThat(operation.apply(HexFormat.of().parseHex(columns[0])).map(HexFormat.of()::formatHex))
                    .isEqualTo(columns[3].isEmpty() ? Optional.of(columns[1]) : Optional.empty());
        });
    }
}
