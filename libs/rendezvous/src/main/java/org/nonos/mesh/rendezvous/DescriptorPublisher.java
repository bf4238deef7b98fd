package org.nonos.mesh.rendezvous;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.onion.handshake.Envelope;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.BlindedKey;
import org.nonos.mesh.protocol.onionservice.DescriptorContent;
import org.nonos.mesh.protocol.onionservice.IntroductionPoint;
import org.nonos.mesh.protocol.onionservice.ServiceDescriptor;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Brings a service's descriptors to their directories. */
final class DescriptorPublisher {

    private static final long UPLOAD_MICROS = 20_000_000;

    private final ExposedService service;
    private final IdentityKey key;
    private final RequestTable<HostEffect> requests;
    private final DirectoryView nodes;
    private final RandomGenerator random;
    private final PublicationTable table = new PublicationTable();
    private final Map<ServicePeriod, ServiceDescriptor> made = new HashMap<>();
    private final Map<Target, RequestTable<HostEffect>.Request> uploads = new LinkedHashMap<>();
    private final UploadFailures failures = new UploadFailures();
    private int directories;

    private record Target(ServicePeriod period, NodeId directory) {}

    DescriptorPublisher(
            ExposedService service,
            IdentityKey key,
            RequestTable<HostEffect> requests,
            DirectoryView nodes,
            RandomGenerator random) {
        this.service = service;
        this.key = key;
        this.requests = requests;
        this.nodes = nodes;
        this.random = random;
    }

    /** Tells the directories that have not heard. */
    void publish(List<IntroductionPoint> points, Clocks now, Effects<HostEffect> out) {
        if (table.renew(Set.copyOf(points.stream().map(IntroductionPoint::key).toList()), now.wallMillis())) {
            made.clear();
            close(out);
            failures.endBackoff();
        }
        List<ServicePeriod> periods = ServicePeriod.around(now.wallMillis());
        made.keySet().retainAll(periods);
        for (ServicePeriod period : periods) {
            ServiceDescriptor descriptor = made.computeIfAbsent(period, absent -> descriptor(absent, points, now));
            List<NodeId> targets = Stream.of(
                            nodes.verifiedDirectories(descriptor.blindedKey(), period),
                            nodes.directories(descriptor.blindedKey(), period))
                    .flatMap(ring -> failures.targets(ring, now).stream())
                    .toList();
            for (NodeId directory : table.due(period, targets)) {
                uploads.computeIfAbsent(
                        new Target(period, directory), _ -> upload(period, descriptor, directory, now, out));
            }
        }
        settle(now);
    }

    private ServiceDescriptor descriptor(ServicePeriod period, List<IntroductionPoint> points, Clocks now) {
        Bytes32 serviceKey = ServiceKeys.address(key).key();
        byte[] seed = key.copySeed();
        try {
            return ServiceDescriptor.make(
                    BlindedKey.of(seed, serviceKey, period),
                    serviceKey,
                    new DescriptorContent(Envelope.HYBRID, points),
                    service.clients(),
                    table.revision(),
                    now.wallMillis() + PublicationTable.LIFE_MILLIS,
                    random);
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    private RequestTable<HostEffect>.Request upload(
            ServicePeriod period, ServiceDescriptor descriptor, NodeId directory, Clocks now, Effects<HostEffect> out) {
        String isolation = "publish/" + service.id() + "/" + period.number() + "/" + descriptor.revision();
        return requests.send(
                new StreamRoute(directory, isolation, service),
                new ServiceRequest.Publish(descriptor.encoded()),
                now.steadyMicros() + UPLOAD_MICROS,
                (upload, then, effects) -> {
                    upload.close(effects);
                    failures.succeeded(directory);
                    table.taken(period, directory, descriptor.revision());
                    settle(then);
                },
                (failure, then, effects) -> {
                    effects.add(new HostEffect.Setback("a descriptor was not taken by " + directory, failure));
                    failures.failed(directory, then);
                    settle(then);
                },
                now,
                out);
    }

    /** The count moves once all have answered or failed before: the previous descriptor serves meanwhile. */
    private void settle(Clocks now) {
        uploads.values().removeIf(upload -> !upload.isOpen());
        if (uploads.keySet().stream().map(Target::directory).allMatch(failures::contains)) {
            directories = table.kept(ServicePeriod.at(now.wallMillis()));
        }
    }

    /** Those that have the present period's descriptor. */
    int directories() {
        return directories;
    }

    void close(Effects<HostEffect> out) {
        uploads.values().forEach(upload -> upload.close(out));
        uploads.clear();
    }
}
