package org.nonos.mesh.kit.local;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Optional;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.platform.file.WrongOwner;
import org.nonos.mesh.protocol.secret.SecretText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The secret that the services of one node show each other, so that no other local process can ask them for signatures. */
public final class LocalToken {

    private static final Logger LOG = LoggerFactory.getLogger(LocalToken.class);
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("mesh-local-token", Metadata.ASCII_STRING_MARSHALLER);
    private static final int TOKEN_BYTES = 32;
    private static final long WAIT_MILLIS = 60_000;

    private final String token;

    private LocalToken(String token) {
        this.token = token;
    }

    /** For one JVM: nobody else can see it. */
    public static LocalToken random() {
        return new LocalToken(SecretText.generate(new SecureRandom()));
    }

    /** Reads the file; the gateway's process creates it, the others wait for it. */
    public static LocalToken fromFile(Path file, boolean create) {
        try {
            if (create && !Files.exists(file)) {
                Path folder = file.toAbsolutePath().getParent();
                if (folder != null) {
                    Files.createDirectories(folder);
                }
                try {
                    DataFolder.createPrivateFile(file, random().token.getBytes(StandardCharsets.US_ASCII));
                } catch (FileAlreadyExistsException e) {
                    // Another process of this node was quicker: its token serves.
                }
            }
            return new LocalToken(readUnlessStopped(file));
        } catch (IOException e) {
            Optional<String> wrongOwner =
                    Files.exists(file) ? Optional.empty() : WrongOwner.explain(file.resolveSibling(""));
            if (wrongOwner.isPresent()) {
                throw new OperatorError(
                        "local-token-unusable", "the local token cannot be created: " + wrongOwner.get());
            }
            if (StoreTrouble.of(e, file) == StoreTrouble.FULL) {
                throw DataFolder.unusable("the local token file " + file + " cannot be written", e, file);
            }
            throw new OperatorError(
                    "local-token-unusable",
                    "the local token file " + file + " cannot be used; let all services of the node share it (0600),"
                            + " or set mesh.local.token-file",
                    e);
        }
    }

    /** The framework ends a process only when its start is over, so the wait has to notice a signal by itself. */
    private static String readUnlessStopped(Path file) throws IOException {
        Thread stop = new Thread(Thread.currentThread()::interrupt);
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            String token = readWhenThere(file);
            Runtime.getRuntime().removeShutdownHook(stop);
            return token;
        } catch (InterruptedException e) {
            throw new OperatorError("stopped", "stopped while waiting for the local token in " + file, e);
        }
    }

    private static String readWhenThere(Path file) throws IOException, InterruptedException {
        if (!Files.exists(file)) {
            LOG.info("waiting for the local token in {}", file);
        }
        long deadline = System.currentTimeMillis() + WAIT_MILLIS;
        while (true) {
            if (Files.exists(file)) {
                String text = Files.readString(file, StandardCharsets.US_ASCII).strip();
                if (text.length() == 2 * TOKEN_BYTES) {
                    return text;
                }
            }
            if (System.currentTimeMillis() > deadline) {
                LOG.warn("still no local token in {}; start the gateway service, which makes it", file);
                deadline += WAIT_MILLIS;
            }
            Thread.sleep(200);
        }
    }

    ClientInterceptor client() {
        return new ClientInterceptor() {
            @Override
            public <A, B> ClientCall<A, B> interceptCall(
                    MethodDescriptor<A, B> method, CallOptions options, Channel next) {
                return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void start(Listener<B> listener, Metadata headers) {
                        headers.put(HEADER, token);
                        super.start(listener, headers);
                    }
                };
            }
        };
    }

    ServerInterceptor server() {
        return new ServerInterceptor() {
            @Override
            public <A, B> ServerCall.Listener<A> interceptCall(
                    ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
                String shown = headers.get(HEADER);
                if (shown != null && matches(shown)) {
                    return next.startCall(call, headers);
                }
                call.close(
                        Status.UNAUTHENTICATED.withDescription("the local token is missing or wrong"), new Metadata());
                return new ServerCall.Listener<>() {};
            }
        };
    }

    private boolean matches(String shown) {
        return MessageDigest.isEqual(
                token.getBytes(StandardCharsets.US_ASCII), shown.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String toString() {
        return "LocalToken[hidden]";
    }
}
