package org.nonos.mesh.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowPeerTest {

    private final TestPlanes planes = new TestPlanes(4);

    @ParameterizedTest
    @CsvSource({"0, 0, false", "1100, 0, true", "0, 31000, true"})
    void aTricklingLinkIsPutDownToThePeerOnlyAfterManyQuickHandshakes(
            long betweenMillis, long afterMillis, boolean own) {
        planes.build(1, 1, 2, 3);
        planes.pass(betweenMillis);
        planes.build(2, 2, 1, 3);
        planes.pass(afterMillis);

        planes.put(0, new ForwardingInput.LinkTrickles(planes.ids.get(1)));
        planes.run();

        assertThat(planes.of(0, ForwardingEffect.LineSlow.class)).containsExactly(new ForwardingEffect.LineSlow(own));
        assertThat(planes.of(0, ForwardingEffect.LinkSlow.class))
                .containsExactly(new ForwardingEffect.LinkSlow(planes.ids.get(1)));
    }
}
