package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.admin.zone.SourceJson;

class ShareSourceTest {
    private static ShareSource after(String before, String pattern, String now, boolean reset) {
        return new ShareSource(Stream.of(now.split(" ")).map(Path::of).toList(), List.of("new"), false)
                .after(new SourceJson(List.of(before.split(" ")), List.of(pattern), true), reset);
    }

    @ParameterizedTest
    @CsvSource({
        "/h/d,/pay.csv,/h/d/.",
        "/h/d,/pay.csv,/moved/d",
        "/h/d,pay.csv,/h",
        "/h/d,tax/,/h/d /h/e",
        "/h/d /h/e,/d/pay.csv,/h/d /h/e /h/f"
    })
    void exclusionsAddUp(String before, String pattern, String now) {
        assertThat(after(before, pattern, now, false).excludes()).containsExactly(pattern, "new");
        assertThat(after(before, pattern, now, false).noTimes()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"/h/d,/pay.csv,/h", "/h/d,/pay.csv,/h/d /h/e", "/h/d,tax,/h/d/tax", "/h/d /h/e,e,/h/e"})
    void pathsThatWouldEscapeAnExclusionNeedAReset(String before, String pattern, String now) {
        assertThatThrownBy(() -> after(before, pattern, now, false)).hasMessageContaining("--reset-excludes");
        assertThat(after(before, pattern, now, true).excludes()).containsExactly("new");
    }

    @Test
    void aPatternForOneFolderMustBeRepeatedOnceThatFolderIsForgotten() {
        SourceJson afterUpload = new SourceJson(List.of(), List.of("/pay.csv", "*.key"), false);
        List<Path> parent = List.of(Path.of("/h"));

        assertThatThrownBy(() -> new ShareSource(parent, List.of(), false).after(afterUpload, false))
                .hasMessageContaining("leaves out /pay.csv, but");
        assertThat(new ShareSource(parent, List.of("/pay.csv"), false)
                        .after(afterUpload, false)
                        .excludes())
                .containsExactly("*.key", "/pay.csv");
    }
}
