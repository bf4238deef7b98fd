package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class FatalMessageTest {

    @Test
    void everyStructuredFormatGivesOneJsonLine() {
        Map.of("ecs", "message", "logstash", "message", "gelf", "short_message").forEach((format, field) -> {
            String line = new FatalMessage("--logging.structured.format.console=" + format).format("a \"Käse\"\nb");

            assertThat(line).hasLineCount(1);
            assertThat(JsonMapper.shared().readTree(line).path(field).asString())
                    .isEqualTo("a \"Käse\"\nb");
        });
    }

    @Test
    void withoutAUsableFormatTheReasonIsPlainText() {
        assertThat(new FatalMessage().format("why")).isEqualTo("error: why");
        assertThat(new FatalMessage("--logging.structured.format.console=none").format("why"))
                .isEqualTo("error: why");
    }
}
