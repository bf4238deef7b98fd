package org.nonos.mesh.gateway.service.web.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.event.NewOperatorEventJson;

class OperatorEventChecksTest {

    @ParameterizedTest
    @ValueSource(ints = {'\n', 0x85, 0x2028, 0x2029, 0x202e, 0x2066, 0x200f, 0xd800})
    void noFieldMayBreakItsLineOrTurnTextAround(int character) {
        String text = "a" + Character.toString(character) + "b";
        assertThatThrownBy(() -> OperatorEventChecks.topic(text)).hasMessageContaining("one line");
        assertThatThrownBy(() -> attributes(text, Map.of())).hasMessageContaining("one line");
        assertThatThrownBy(() -> attributes("a", Map.of("key", text))).hasMessageContaining("one line");
        assertThatThrownBy(() -> attributes("a", Map.of(text, "a"))).hasMessageContaining("one line");
    }

    @Test
    void joinedEmojiAndScriptsThatRunFromTheRightAreText() {
        String text = "\ud83d\udc69\u200d\ud83d\udd27 \u05e9\u05dc\u05d5\u05dd";
        assertThat(attributes(text, Map.of())).containsValue(text);
    }

    private static Map<String, String> attributes(String text, Map<String, String> others) {
        return OperatorEventChecks.attributes(new NewOperatorEventJson("notice", text, others));
    }
}
