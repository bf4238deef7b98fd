package org.nonos.mesh.gateway.service.expose;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.kit.loop.EffectHandler;
import org.nonos.mesh.kit.loop.LayerLoop;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.rendezvous.DescriptorStore;
import org.nonos.mesh.rendezvous.RelayCore;
import org.nonos.mesh.rendezvous.RelayEffect;
import org.nonos.mesh.rendezvous.RelayInput;
import org.nonos.mesh.rendezvous.StreamEffect;

/** The shell of {@link RelayCore}: what this node does for all onion services. */
final class RelayService implements EffectHandler<RelayEffect>, AutoCloseable {

    private final CoreRunner runner;
    private final LayerLoop<RelayInput, RelayEffect> loop;
    private final CoreStreams streams;
    private final AtomicLong lastStream = new AtomicLong();
    private volatile RelayEffect.Figures figures = new RelayEffect.Figures(0, 0, 0);

    private volatile long fullUntilNanos = System.nanoTime();

    RelayService(RelayCore core, CoreRunner runner) {
        this.runner = runner;
        runner.refusals().declare(DescriptorStore.FULL);
        this.streams = new CoreStreams(this::tell);
        this.loop = runner.start(core, this, new RelayInput.Tick());
    }

    void tell(RelayInput input) {
        loop.tellSurely(input);
    }

    /** Someone has opened a stream to this service. */
    void accept(ByteStream stream) {
        long number = lastStream.incrementAndGet();
        streams.add(number, stream);
        if (!loop.tell(new RelayInput.Accepted(number))) {
            streams.carryOut(new StreamEffect.Break(number, EndReason.RESOURCE_LIMIT));
        }
    }

    RelayEffect.Figures figures() {
        return figures;
    }

    @Override
    public void carryOut(RelayEffect effect) {
        switch (effect) {
            case StreamEffect it -> streams.carryOut(it);
            case RelayEffect.PassOn it ->
                streams.sendFrame(it.service(), it.introduction())
                        .whenComplete((sent, failure) -> tell(new RelayInput.PassedOn(it.client(), failure == null)));
            case RelayEffect.Join(long client, long service) ->
                JoinedStreams.join(streams.release(client), streams.release(service))
                        .whenComplete((over, failure) -> tell(new RelayInput.Parted(client)));
            case RelayEffect.Refused(String code) -> refused(code);
            case RelayEffect.Figures present -> figures = present;
        }
    }

    private void refused(String code) {
        runner.refusals().count(code);
        if (code.equals(DescriptorStore.FULL)) {
            fullUntilNanos = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        }
    }

    /** Within the last hour. */
    boolean hasRefusedDescriptors() {
        return System.nanoTime() - fullUntilNanos < 0;
    }

    @Override
    public void close() {
        loop.close();
        streams.close();
    }
}
