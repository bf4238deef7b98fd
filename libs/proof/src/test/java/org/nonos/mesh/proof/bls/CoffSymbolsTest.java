package org.nonos.mesh.proof.bls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fails when a new jblst comes with a stripped DLL. tests/windows calls the functions. */
class CoffSymbolsTest {
    private final byte[] dll;

    CoffSymbolsTest() throws IOException {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(
                BlstLoader.resource("Windows 11", "amd64").orElseThrow())) {
            dll = in.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "blst_keygen",
                "blst_fr_add",
                "blst_p1s_mult_wbits",
                "blst_p2s_mult_pippenger",
                "blst_miller_loop_lines",
                "blst_fp12_finalverify"
            })
    void aFunctionIsFoundByItsDistanceFromTheExports(String function) {
        Map<String, Integer> offsets = CoffSymbols.offsets(dll);
        SymbolLookup exports = name -> Optional.of(MemorySegment.ofAddress(0x7000L + offsets.get(name)))
                .filter(_ -> name.startsWith("Java_"));
        assertThat(CoffSymbols.lookup(dll, exports).findOrThrow(function).address())
                .isEqualTo(0x7000L + offsets.get(function));
    }

    @Test
    void aTableThatContradictsTheExportsIsNotUsed() {
        assertThatThrownBy(() -> CoffSymbols.lookup(dll, _ -> Optional.of(MemorySegment.ofAddress(0x7000))))
                .hasMessageContaining("does not match");
    }
}
