package org.nonos.mesh.gateway.service.overlay;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.nonos.mesh.gateway.overlay.TransportMethod;
import org.nonos.mesh.platform.process.Processes;
import org.nonos.mesh.protocol.wire.Decoded;

/** A pluggable transport, run as Tor would (pt-spec §3) and started again when it ends. It ends with this process, whose pipe it reads. */
final class TransportProcess implements AutoCloseable {

    private static final long RETRY_MILLIS = 2_000;
    private static final long START_SECONDS = 10;
    private static final int MAX_LINE_CHARS = 1_024;

    private final ProcessBuilder command;
    private final CountDownLatch tried = new CountDownLatch(1);
    private volatile Optional<TransportMethod> method = Optional.empty();
    private volatile Optional<Process> process = Optional.empty();
    private volatile String trouble = "";
    private volatile boolean closed;

    /** Returns once it works or has failed. */
    static TransportProcess start(String program, Path stateFolder, Map<String, String> role) {
        TransportProcess transport = new TransportProcess(program, stateFolder, role);
        Thread.ofPlatform().name("mesh-gateway-transport").daemon(true).start(transport::run);
        try {
            if (!transport.tried.await(START_SECONDS, TimeUnit.SECONDS)) {
                transport.trouble = program + " does not answer as a pluggable transport";
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return transport;
    }

    private TransportProcess(String program, Path stateFolder, Map<String, String> role) {
        this.command = new ProcessBuilder(program).redirectError(ProcessBuilder.Redirect.DISCARD);
        command.environment().clear();
        command.environment().putAll(role);
        command.environment()
                .putAll(Map.of(
                        "TOR_PT_MANAGED_TRANSPORT_VER",
                        "1",
                        "TOR_PT_EXIT_ON_STDIN_CLOSE",
                        "1",
                        "TOR_PT_STATE_LOCATION",
                        stateFolder.toString()));
    }

    private void run() {
        String program = command.command().getFirst();
        while (!closed) {
            try {
                Process child = command.start();
                process = Optional.of(child);
                trouble = program + " has ended" + follow(child);
            } catch (IOException e) {
                trouble = program + " cannot be run; on Debian, install it with apt-get install obfs4proxy";
            }
            method = Optional.empty();
            process.ifPresent(Processes::terminate);
            tried.countDown();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
        }
    }

    /** Until it ends or says why it fails, which is the answer. */
    private String follow(Process child) throws IOException {
        try (InputStream out = child.getInputStream()) {
            StringBuilder line = new StringBuilder();
            for (int next = out.read(); next >= 0 && !closed; next = out.read()) {
                if (next != '\n') {
                    line.append((char) next).setLength(Math.min(line.length(), MAX_LINE_CHARS));
                    continue;
                }
                Decoded<TransportMethod> said =
                        TransportMethod.parse(line.toString().strip());
                line.setLength(0);
                if (said instanceof Decoded.Refused<TransportMethod>(String code, String detail)
                        && code.equals("failed")) {
                    return ": " + detail;
                }
                if (said.isOk()) {
                    method = said.asOptional();
                    trouble = "";
                    tried.countDown();
                }
            }
        }
        return "";
    }

    Optional<TransportMethod> method() {
        return method;
    }

    /** Empty while it works. */
    String trouble() {
        return trouble;
    }

    @Override
    public void close() {
        closed = true;
        process.ifPresent(Processes::terminate);
    }
}
