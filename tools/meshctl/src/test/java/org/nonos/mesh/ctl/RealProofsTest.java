package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs proofs that real provers made through the command. CONTRIBUTING.md describes the folder that holds them. */
class RealProofsTest {

    private Path folder;

    @BeforeEach
    void findFolder() {
        String named = System.getProperty("published.vectors", System.getenv().getOrDefault("PUBLISHED_VECTORS", ""));
        Assumptions.assumeFalse(named.isEmpty(), "Set PUBLISHED_VECTORS to the folder that CONTRIBUTING.md describes.");
        folder = Path.of("../..").resolve(named).resolve("proofs-bn254");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            circom-own/factors,       verification_key.json proof.json public.json,                  0, valid
            snarkjs/multiplier,       verification_key.json proof.json public.json,                  0, valid
            snarkjs/sudoku-81-inputs, verification_key.json proof.json public.json,                  1, 81 public inputs
            gnark/cubic,              groth16.vk groth16.proof groth16.pub,                          0, valid
            gnark/cubic,              groth16.vk groth16.proof ../../snarkjs/multiplier/public.json, 1, not valid
            gnark/cubic,              groth16.proof groth16.vk groth16.pub,                          1, look swapped
            gnark/cubic,              ../key-with-commitment/groth16.vk groth16.proof groth16.pub,   1, commitments
            risc0/v3.0,               seal.bin journal.bin image-id.txt,                             0, (RISC Zero 3.0)
            risc0/v3.0,               seal.bin seal.bin image-id.txt,                                1, does not hold
            risc0/v2.1-revoked,       seal.bin journal.bin image-id.txt,                             1, is revoked
            risc0/v2.0-revoked,       seal.bin journal.bin image-id.txt,                             1, is revoked
            risc0/v1.2-receipt-json,  receipt.json,                                                  1, withdrew
            sp1/v6.1,                 proof.bin public-values.bin program-vkey.txt,                  0, (SP1 6.1 or later)
            sp1/v6.1,                 proof.bin public-values.bin ../v5/program-vkey.txt,            1, does not hold
            sp1/v5,                   proof.bin public-values.bin program-vkey.txt,                  0, (SP1 5)
            sp1/v5,                   proof.bin ../v6.1/public-values.bin program-vkey.txt,          1, does not hold
            sp1/v5,                   saved-by-sdk.bin program-vkey.txt,                             0, (SP1 5)
            sp1/v6.0-revoked,         groth16-fixture.json,                                          1, is revoked
            sp1/v4-revoked,           proof.bin public-values.bin program-vkey.txt,                  1, is revoked
            """)
    void eachHasItsExpectedResult(String set, String files, int status, String message) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("proof", "verify"));
        for (String name : files.split(" ")) {
            Path file = folder.resolve(set).resolve(name);
            arguments.add(
                    name.endsWith(".txt")
                            ? "--program=" + set.split("/")[0] + ":" + Files.readString(file)
                            : file.toString());
        }
        Ran ran = Ran.of(arguments.toArray(String[]::new));

        assertThat(ran.out() + ran.err()).contains(message);
        assertThat(ran.status()).isEqualTo(status);
    }

    /** The only real receipt as JSON is of a withdrawn release, so the test lists that release again under another prefix. */
    @Test
    void aRealReceiptHoldsUnderAReleaseThatTheOperatorAdds(@TempDir Path scratch) throws IOException {
        Path set = folder.resolve("risc0/v1.2-receipt-json");
        Path receipt = Files.writeString(
                scratch.resolve("receipt.json"),
                Files.readString(set.resolve("receipt.json")).replace("733217217", "1"));
        Path table = Files.writeString(scratch.resolve("releases.json"), """
                [{"zkvm": "risc0", "release": "test", "prefix": "01000000", "keyOf": "73c457ba",
                  "controlRoot": "8cdad9242664be3112aba377c5425a4df735eb1c6966472b561d2855932c0469",
                  "controlId": "c07a65145c3cb48b6101962ea607a4dd93c753bb26975cb47feb00d3666e4404"}]
                """);

        assertThat(Ran.of("proof", "id", receipt.toString(), "--releases", table.toString()))
                .isEqualTo(new Ran(0, "risc0:" + Files.readString(set.resolve("image-id.txt")), ""));
    }
}
