package org.nonos.mesh.ctl.get;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.zone.DialPolicy;

class DialConsentTest {

    @ParameterizedTest
    @CsvSource({
        "'', false, NOTHING, true",
        "'', true, NOTHING, false",
        "'', true, TYPED, true",
        "'', true, AGREED, true",
        "Always # at home, true, NOTHING, true",
        "never, false, NOTHING, false",
        "never, true, AGREED, false",
        "never, true, TYPED, true",
        "ask, false, NOTHING, false",
        "nope, false, NOTHING, false"
    })
    void withoutATerminalFlagAndSettingDecideAndOnlyANewcomerNeedsNeither(
            String setting, boolean member, DialConsent.Given given, boolean dials) {
        DialConsent consent = new DialConsent(given);
        FolderSettings settings = new FolderSettings(
                Path.of("data"), setting.isEmpty() ? Map.of() : Map.of(DialPolicy.SETTING, setting), List.of());

        if (dials) {
            consent.require(settings, member, "a server");
        } else {
            assertThatThrownBy(() -> consent.require(settings, member, "a server"))
                    .isInstanceOf(CtlFailure.class);
        }
        assertThat(consent.given()).as("a dial is no consent").isEqualTo(given);
    }
}
