package org.nonos.mesh.ctl.get;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.zone.DialPolicy;

class DialConsentTest {

    @ParameterizedTest
    @CsvSource({
        "'', false, false, true", "'', true, false, false", "'', true, true, true",
                "Always # at home, true, false, true",
        "never, false, false, false", "never, true, true, true", "ask, false, false, false", "nope, false, false, false"
    })
    void withoutATerminalFlagAndSettingDecideAndOnlyANewcomerNeedsNeither(
            String setting, boolean member, boolean flag, boolean dials) {
        DialConsent consent = new DialConsent();
        consent.given = flag;
        FolderSettings settings = new FolderSettings(
                Path.of("data"),
                setting.isEmpty() ? List.of() : List.of(DialPolicy.SETTING + " = " + setting),
                List.of());

        if (dials) {
            consent.require(settings, member, "a server");
        } else {
            assertThatThrownBy(() -> consent.require(settings, member, "a server"))
                    .isInstanceOf(CtlFailure.class);
        }
        assertThat(consent.given).isEqualTo(dials);
    }
}
