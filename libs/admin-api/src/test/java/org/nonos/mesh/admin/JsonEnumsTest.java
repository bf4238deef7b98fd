package org.nonos.mesh.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.run.RerunJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class JsonEnumsTest {

    private final JsonMapper mapper = new JsonMapper();

    @ParameterizedTest
    @CsvSource({"same,SAME", "cannot-tell,CANNOT_TELL", "of-a-newer-node,UNKNOWN"})
    void aFieldHasATypeAndItsJsonStaysTheSame(String text, RerunJson.Verdict known) {
        JsonNode json = mapper.createObjectNode()
                .put("verdict", text)
                .put("sentence", "s")
                .put("recordId", "r");

        RerunJson read = Answer.read(json, RerunJson.class).value();

        assertThat(read.knownVerdict()).isEqualTo(known);
        assertThat(mapper.writeValueAsString(read)).isEqualTo(json.toString());
    }

    @Test
    void aMissingFieldIsUnknown() {
        TransferJson read =
                Answer.read(mapper.createObjectNode(), TransferJson.class).value();

        assertThat(read.knownState()).isEqualTo(TransferJson.State.UNKNOWN);
        assertThat(read.knownWaitingFor()).isEqualTo(TransferJson.WaitingFor.UNKNOWN);
    }
}
