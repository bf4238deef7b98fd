package org.nonos.mesh.gateway.service.radio;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.radio.Modem;
import org.nonos.mesh.gateway.radio.PortAddress;
import org.nonos.mesh.gateway.radio.Transmitter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One modem or receiver and the thread that serves it. A device that is missing or goes is tried again every few seconds. */
final class RadioPort {

    private static final Logger LOG = LoggerFactory.getLogger(RadioPort.class);
    private static final long RETRY_MILLIS = 2_000;
    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(2);

    final String name;
    final PortAddress address;
    final Optional<Transmitter> transmitter;
    final AtomicLong framesIn = new AtomicLong();
    final AtomicLong framesOut = new AtomicLong();

    private final Modem modem;
    private final int serialSpeed;
    private volatile String trouble = "it is being opened";
    private volatile boolean stopped;

    /** The station, as its ports use it. */
    interface Station {
        void heard(RadioPort port, byte[] frame);

        /** What to write to the device now. */
        Optional<byte[]> toSend(RadioPort port);
    }

    RadioPort(String name, PortAddress address, Modem modem, Optional<Transmitter> transmitter, int serialSpeed) {
        this.name = name;
        this.address = address;
        this.modem = modem;
        this.transmitter = transmitter;
        this.serialSpeed = serialSpeed;
    }

    /** Empty while it works. */
    String trouble() {
        return trouble;
    }

    void start(Station station) {
        Thread.ofPlatform().name("mesh-gateway-" + name).daemon(true).start(() -> {
            while (!stopped) {
                try (Device device = Device.open(address, serialSpeed)) {
                    serve(device, station, System::nanoTime);
                } catch (IOException | RuntimeException e) {
                    String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
                    if (!why.equals(trouble)) {
                        LOG.warn("radio port {} ({}) does not work: {}", name, address.text(), why);
                    }
                    trouble = why;
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
                }
            }
        });
    }

    void serve(Device device, Station station, LongSupplier nanos) throws IOException {
        modem.opened();
        long setupAtNanos = nanos.getAsLong();
        long keepAliveAtNanos = setupAtNanos;
        byte[] keepAlive = modem.keepAlive();
        while (!stopped) {
            trouble = modem.trouble();
            if (trouble.isEmpty()) {
                Optional<byte[]> bytes = station.toSend(this);
                if (bytes.isPresent()) {
                    device.write(bytes.get());
                    framesOut.incrementAndGet();
                }
            } else if (nanos.getAsLong() - setupAtNanos >= 0) {
                // Many boards start anew when their line is opened, and miss what comes first.
                byte[] setup = modem.setup();
                if (setup.length > 0) {
                    device.write(setup);
                }
                setupAtNanos = nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
            }
            if (keepAlive.length > 0 && nanos.getAsLong() - keepAliveAtNanos >= 0) {
                device.write(keepAlive);
                keepAliveAtNanos = nanos.getAsLong() + KEEP_ALIVE_NANOS;
            }
            byte[] bytes = device.read();
            for (byte[] frame : bytes.length == 0 ? List.<byte[]>of() : modem.read(bytes)) {
                framesIn.incrementAndGet();
                station.heard(this, frame);
            }
        }
    }

    void stop() {
        stopped = true;
    }
}
