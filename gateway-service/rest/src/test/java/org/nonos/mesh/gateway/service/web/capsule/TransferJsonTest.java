package org.nonos.mesh.gateway.service.web.capsule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.admin.capsule.LegJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.local.state.LegView;
import org.nonos.mesh.local.state.TransferView;

class TransferJsonTest {

    private static TransferJson transfer(String state) {
        TransferView.Builder transfer = TransferView.newBuilder().setState(state);
        List.of("opening", "open", "draining", "closed", "lost", "lied")
                .forEach(leg -> transfer.addLegs(LegView.newBuilder().setState(leg)));
        return TransferMapper.of(transfer.build());
    }

    @Test
    void noLegOfAFetchThatIsOverIsOpen() {
        for (String over : List.of("done", "failed")) {
            assertThat(transfer(over).legs())
                    .extracting(LegJson::state)
                    .containsExactly("closed", "closed", "closed", "closed", "lost", "lied");
        }
        assertThat(transfer("running").legs()).extracting(LegJson::state).startsWith("opening", "open", "draining");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "The capsule could not be fetched: no circuit to a holder: no-path: no path to 7i2ha4uy: no linked peer"
                        + " reaches it over edges that both ends sign. What came is kept; fetch again to go on."
                        + "|The capsule could not be fetched: no circuit to a holder (no path to 7i2ha4uy: no linked"
                        + " peer reaches it over edges that both ends sign). What came is kept; fetch again to go on.",
                "no circuit to a holder: busy: too many circuits|no circuit to a holder (too many circuits)",
                "a holder fell silent: try: again|a holder fell silent: try: again"
            })
    void aFailureIsToldWithoutCodes(String failure, String told) {
        TransferView failed =
                TransferView.newBuilder().setState("failed").setFailure(failure).build();
        assertThat(TransferMapper.of(failed).failure()).isEqualTo(told);
        NodeEvent event = new NodeEvent(1, "transfer-failed", 2, Map.of("failure", failure, "transferId", "7c"));
        assertThat(FetchFailure.inWords(event).attributes()).isEqualTo(Map.of("failure", told, "transferId", "7c"));
    }
}
