package org.nonos.mesh.kit.health;

import io.grpc.BindableService;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nonos.mesh.local.shared.DiskUsage;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.platform.file.Volumes;
import org.nonos.mesh.protocol.layer.Layer;

/**
 * Reports the version, CPU, memory and disks of this process, in its metrics and in the status of its layers. Each service measures
 * for itself, because a container cannot see the volumes of the others.
 */
public final class ServiceResources implements MeterBinder {
    private final Map<Layer, Path> folders;
    private final ProcessMeter process = new ProcessMeter();

    /** @param folders the data folder of each layer in this process that stores something */
    public ServiceResources(Map<Layer, Path> folders) {
        this.folders = Map.copyOf(folders);
    }

    /** Returns the release of this program, or "development" if it does not run from a jar. */
    public static String version() {
        return Objects.requireNonNullElse(
                ServiceResources.class.getPackage().getImplementationVersion(), "development");
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("mesh.build.info", () -> 1)
                .description("The release that this service runs")
                .tag("version", version())
                .register(registry);
        diskGauges(
                registry,
                "mesh.disk.free.bytes",
                "Free space on the layer's volume",
                disk -> disk.getSizeBytes() == 0 ? Double.NaN : (double) disk.getFreeBytes());
        diskGauges(registry, "mesh.disk.size.bytes", "The size of the layer's volume", DiskUsage::getSizeBytes);
        diskGauges(
                registry,
                "mesh.disk.writable",
                "1 if the layer may write to its folder",
                disk -> disk.getCanWrite() ? 1 : 0);
    }

    private void diskGauges(
            MeterRegistry registry, String name, String description, Function<DiskUsage, Number> value) {
        folders.forEach((layer, folder) -> Gauge.builder(name, () -> value.apply(measure(folder)))
                .description(description)
                .tag("layer", layer.id())
                .register(registry));
    }

    private static DiskUsage measure(Path folder) {
        return DiskUsage.newBuilder()
                .setVolume(Volumes.idOf(folder))
                .setSizeBytes(folder.toFile().getTotalSpace())
                .setFreeBytes(folder.toFile().getUsableSpace())
                .setCanWrite(Files.isWritable(folder))
                .build();
    }

    /** Returns the same service, with the measurements and the process's finding added to the answers of its method {@code Status}. */
    public ServerServiceDefinition addTo(Layer layer, BindableService service, Supplier<Optional<Finding>> ofProcess) {
        return ServerInterceptors.intercept(service, new ServerInterceptor() {
            @Override
            public <A, B> ServerCall.Listener<A> interceptCall(
                    ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
                boolean isStatus =
                        call.getMethodDescriptor().getFullMethodName().endsWith("/Status");
                return next.startCall(isStatus ? measuring(layer, ofProcess.get(), call) : call, headers);
            }
        });
    }

    private <A, B> ServerCall<A, B> measuring(Layer layer, Optional<Finding> ofProcess, ServerCall<A, B> call) {
        // The measurement is taken here, because the answer may be sent by a core's thread, which must not wait for a
        // disk.
        LayerStatus.Builder measured = LayerStatus.newBuilder().setProcess(process.usage());
        Optional.ofNullable(folders.get(layer)).map(ServiceResources::measure).ifPresent(measured::setDisk);
        ofProcess.map(Finding::toProto).ifPresent(measured::addFindings);
        return new SimpleForwardingServerCall<>(call) {
            @Override
            @SuppressWarnings("unchecked") // B is LayerStatus where the message is one.
            public void sendMessage(B message) {
                super.sendMessage(
                        message instanceof LayerStatus status
                                ? (B) measured.mergeFrom(status).build()
                                : message);
            }
        };
    }
}
