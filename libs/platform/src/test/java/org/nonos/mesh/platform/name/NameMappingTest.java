package org.nonos.mesh.platform.name;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NameMappingTest {
    private final List<Substitute> reported = new ArrayList<>();
    private final NameMapping names = new NameMapping(NameRules.PORTABLE, reported::add);

    /** A change here would rename files in every followed folder. */
    @ParameterizedTest
    @CsvSource({
        "meeting 10:30.txt, meeting 10_30~27a193e2.txt",
        "C:C:outside3.txt, C_C_outside3~0e1a8a00.txt",
        "NUL, _NUL~3de3dd72",
        "com1.tar.gz, _com1.tar~a4fc1e6c.gz",
        "GIT~1, GIT~1~413ab6dd",
        "run.exe., run.exe.~eb4ee5b3",
        ".., ..~9608161c"
    })
    void substitutesAreStableAndPortable(String name, String substitute) {
        assertThat(names.next(name + "/a")).isEqualTo(substitute + "/a");
        assertThat(names.next(name + "/b")).isEqualTo(substitute + "/b");
        assertThat(reported).map(Substitute::localPath).containsExactly(substitute);
        assertThat(NameRules.PORTABLE.problem(substitute)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"null.txt", "COM10", ".profile", "holidays~1.jpg", "a~", " a", "日本語", "😀"})
    void ordinaryNamesStay(String name) {
        assertThat(names.next(name)).isEqualTo(name);
        assertThat(reported).isEmpty();
    }

    @Test
    void aSenderWhoTakesASubstitutesNameLosesNoFile() {
        String substitute = new NameMapping(NameRules.PORTABLE, _ -> {}).next("a|");
        assertThat(Stream.of(substitute, "a|").map(names::next)).containsExactly(substitute, substitute + "-1");
    }

    @Test
    void theDeepestTreeFits() {
        assertThat(names.next("a/".repeat(2_047) + "b"))
                .hasSizeLessThanOrEqualTo(768)
                .endsWith("/b");
        assertThat(reported).map(Substitute::reason).containsOnly(Substitute.Reason.LONG_PATH);
    }
}
