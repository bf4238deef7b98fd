package org.nonos.mesh.ctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nonos.mesh.platform.process.TerminalSize;

class QrTextTest {
    private static String within(int columns, int rows) {
        return QrText.within(new TerminalSize(columns, rows), "a".repeat(768), false);
    }

    @Test
    void aCodeThatDoesNotFitSaysWhatItNeeds() {
        assertThat(within(97, 49)).hasLineCount(49).doesNotContain("warning");
        assertThat(within(96, 49)).contains("needs 97 columns and 49 rows").doesNotContain("█");
        assertThat(within(97, 48)).contains("█", "has 97 and 48");
    }
}
