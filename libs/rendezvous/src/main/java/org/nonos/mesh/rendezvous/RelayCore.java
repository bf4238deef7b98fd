package org.nonos.mesh.rendezvous;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ServiceRequest.Answer;

/**
 * What every node does for services that hide where they are: it is a directory of descriptors, an introduction point and a
 * rendezvous point. Takes each stream's first frame and gives the stream to the one that it asks for.
 */
public final class RelayCore implements LayerCore<RelayInput, RelayEffect> {

    /** For a stream to say what it wants, and for a service to show its key. */
    static final long REQUEST_MICROS = 10_000_000;

    /** Streams that are still to be answered; more are broken off. */
    static final int MAX_REQUESTS = 4_096;

    /** What a core without anything under way says of its ticks. */
    static final long IDLE_MILLIS = 3_600_000;

    private final DescriptorDirectory directory;
    private final IntroductionTable introductions;
    private final RendezvousPoint rendezvous;
    private final Map<Long, Long> untilMicros = new HashMap<>();
    private RelayEffect.Figures figures = new RelayEffect.Figures(0, 0, 0);

    /**
     * @param descriptors kept here at most
     * @param introductions services for which this node is an introduction point, at most
     * @param rendezvous clients that wait or are joined here, at most
     */
    public record Limits(int descriptors, int introductions, int rendezvous) {}

    /**
     * @param realmTag what all nodes of the realm share
     * @param random secret: services sign what comes from it
     */
    public RelayCore(NodeId self, byte[] realmTag, Limits limits, RandomGenerator random) {
        this.directory = new DescriptorDirectory(self, realmTag, limits.descriptors());
        this.introductions = new IntroductionTable(self, limits.introductions(), random);
        this.rendezvous = new RendezvousPoint(limits.rendezvous());
    }

    @Override
    public void step(RelayInput input, Clocks now, Effects<RelayEffect> out) {
        switch (input) {
            case RelayInput.Accepted(long stream) -> accept(stream, now, out);
            case StreamEvent.Received(long stream, byte[] bytes) -> {
                if (untilMicros.remove(stream) == null) {
                    introductions.received(stream, bytes, out);
                } else {
                    serve(stream, bytes, now, out);
                }
            }
            case StreamEvent.Broken(long stream, EndReason ignored, String why) -> {
                untilMicros.remove(stream);
                introductions.gone(stream);
                rendezvous.gone(stream);
            }
            case RelayInput.PassedOn(long client, boolean taken) -> introductions.passedOn(client, taken, out);
            case RelayInput.Parted(long client) -> rendezvous.parted(client);
            case VerifiedRelays verified -> directory.knowVerified(verified.nodes());
            case ReachableNodes nodes -> directory.know(nodes.others());
            case RelayInput.Tick() -> expire(now, out);
        }
        tellFigures(out);
    }

    @Override
    public long idleMillis(Clocks now) {
        int expiring = untilMicros.size() + introductions.pending() + rendezvous.size() + directory.kept();
        return expiring == 0 ? IDLE_MILLIS : 0;
    }

    private void accept(long stream, Clocks now, Effects<RelayEffect> out) {
        if (untilMicros.size() + introductions.pending() >= MAX_REQUESTS) {
            out.add(new RelayEffect.Refused("service-requests"));
            out.add(new StreamEffect.Break(stream, EndReason.RESOURCE_LIMIT));
            return;
        }
        untilMicros.put(stream, now.steadyMicros() + REQUEST_MICROS);
        out.add(new StreamEffect.ReceiveFrame(stream, ServiceRequest.MAX_FRAME_BYTES));
    }

    private void serve(long stream, byte[] frame, Clocks now, Effects<RelayEffect> out) {
        switch (ServiceRequest.decode(frame)) {
            case Decoded.Refused<ServiceRequest>(String code, String ignored) -> {
                out.add(new RelayEffect.Refused(code));
                out.add(new StreamEffect.Break(stream, EndReason.PROTOCOL));
            }
            case Decoded.Ok<ServiceRequest>(ServiceRequest request) -> serve(stream, request, now, out);
        }
    }

    private void serve(long stream, ServiceRequest request, Clocks now, Effects<RelayEffect> out) {
        switch (request) {
            case ServiceRequest.Publish(byte[] descriptor) -> directory.publish(stream, descriptor, now, out);
            case ServiceRequest.Fetch(NodeId blindedKey) -> directory.fetch(stream, blindedKey, now, out);
            case ServiceRequest.Establish(NodeId key) -> introductions.establish(stream, key, now, out);
            case ServiceRequest.Introduce introduce -> introductions.introduce(stream, introduce, out);
            case ServiceRequest.Await wait -> rendezvous.await(stream, wait.cookie(), now, out);
            case ServiceRequest.Join join -> rendezvous.join(stream, join.cookie(), out);
        }
    }

    static void answer(long stream, Answer answer, Effects<RelayEffect> out) {
        out.add(new StreamEffect.Send(stream, new byte[] {answer.wireByte()}));
    }

    private void expire(Clocks now, Effects<RelayEffect> out) {
        untilMicros.entrySet().removeIf(entry -> {
            boolean late = now.steadyMicros() >= entry.getValue();
            if (late) {
                out.add(new StreamEffect.Break(entry.getKey(), EndReason.TIMEOUT));
            }
            return late;
        });
        directory.expire(now);
        introductions.expire(now, out);
        rendezvous.expire(now, out);
    }

    private void tellFigures(Effects<RelayEffect> out) {
        RelayEffect.Figures present =
                new RelayEffect.Figures(directory.kept(), introductions.services(), rendezvous.size());
        if (!present.equals(figures)) {
            figures = present;
            out.add(present);
        }
    }
}
