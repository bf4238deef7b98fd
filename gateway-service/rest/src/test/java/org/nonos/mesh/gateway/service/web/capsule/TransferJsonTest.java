package org.nonos.mesh.gateway.service.web.capsule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.capsule.LegJson;
import org.nonos.mesh.admin.capsule.TransferJson;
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
}
