package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.GatewayLimitsBuilder;

/** The deadline of a link's TLS handshake, in virtual time. */
class HandshakeTimeoutTest {

    /** A setting of 0 stands for the default. */
    @ParameterizedTest
    @CsvSource({"0, 10000", "2000, 2000"})
    void aDrippingClientIsClosedAndCountedAtTheDeadline(int settingMillis, long deadlineMillis) {
        GatewayLimits limits =
                new GatewayLimitsBuilder().handshakeTimeoutMillis(settingMillis).build();
        try (TestNode node = new TestNode(1, limits, "test", null)) {
            AtomicBoolean released = new AtomicBoolean();
            EmbeddedChannel channel = new EmbeddedChannel();
            channel.freezeTime();
            node.links.accept(channel, () -> released.set(true));

            pass(channel, deadlineMillis - 1);
            // The first byte of a TLS handshake record.
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {22}));
            assertThat(channel.isOpen()).isTrue();
            assertThat(node.refusals).isEmpty();

            pass(channel, 1);
            assertThat(channel.isOpen()).isFalse();
            assertThat(node.refusals).containsEntry("handshake-timeout", 1);
            assertThat(released).isTrue();
            channel.finishAndReleaseAll();
        }
    }

    private static void pass(EmbeddedChannel channel, long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }
}
