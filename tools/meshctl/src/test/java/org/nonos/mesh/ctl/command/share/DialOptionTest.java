package org.nonos.mesh.ctl.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.get.DialConsent;
import picocli.CommandLine;

class DialOptionTest {
    private static DialConsent.Given given(List<String> arguments, boolean kept) {
        return CommandLine.populateCommand(new DialOption(), arguments.toArray(String[]::new))
                .consent(kept)
                .given();
    }

    @Test
    void aKeptJobGetsTheConsentThatItsUserGave() {
        for (DialConsent.Given given : DialConsent.Given.values()) {
            assertThat(given(DialOption.arguments(new DialConsent(given)), true))
                    .isEqualTo(given);
        }
    }

    @Test
    void theOptionInAJobOfRelease030DoesNotCountAsTyped() {
        assertThat(given(List.of("--dial"), true)).isEqualTo(DialConsent.Given.AGREED);
        assertThat(given(List.of("--dial"), false)).isEqualTo(DialConsent.Given.TYPED);
    }
}
