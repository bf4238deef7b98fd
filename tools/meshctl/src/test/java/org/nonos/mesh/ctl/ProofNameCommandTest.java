package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses the demo's proof, which circom2 and snarkjs made from examples/proof. */
class ProofNameCommandTest {

    private static final String FOLDER = "src/main/resources/org/nonos/mesh/ctl/demo/approval/";

    /** Readers keep names in scripts and settings, so the name of this key must never change. */
    private static final String NAME = "groth16:a805d802f9d9c6399eca4d95a9b0c58df80ef840c4614f387d847066dbd856f1@1,2";

    private static Ran proof(String arguments) {
        return Ran.of(("proof "
                        + arguments
                                .replace("ALL", "KEY ./proof.json ./public.json")
                                .replace("KEY", "./verification_key.json")
                                .replace("./", FOLDER))
                .split(" "));
    }

    @Test
    void idAndVerifyPrintTheSameName() {
        Ran id = proof("id KEY --hash-inputs 1,2");
        assertThat(id.status()).isZero();
        assertThat(id.out()).isEqualTo(NAME + "\n");
        assertThat(id.err()).contains("any value in the public input 0.", "+0=VALUE");
        assertThat(proof("verify ALL --hash-inputs 1,2 --content ./report.txt"))
                .isEqualTo(new Ran(0, "valid: " + NAME + "\n", id.err()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id KEY                                     | 64 | --hash-inputs 1,2
            verify ./report.txt ./proof.json           | 1  | report.txt is refused
            id KEY --hash-inputs 2,3                   | 64 | from 0 to 2
            id ./proof.json --hash-inputs 1,2          | 1  | holds a proof
            verify KEY ./proof.json                    | 64 | the public inputs
            verify ALL --hash-inputs 1,2               | 64 | needs --content
            verify ALL --content ./report.txt          | 64 | Here they are 1,2
            verify ALL --content KEY --hash-inputs 1,2 | 1  | other bytes
            verify ALL --program risc0:00              | 64 | takes no key
            verify ./proof.json --releases KEY         | 78 | table of releases
            """)
    void aMistakeHasItsStatusAndRemedy(String arguments, int status, String message) {
        Ran ran = proof(arguments);
        assertThat(ran.out() + ran.err()).contains(message);
        assertThat(ran.status()).isEqualTo(status);
    }
}
