package org.nonos.mesh.capsule.sandbox;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.SandboxFrame;
import org.nonos.mesh.capsule.SandboxMessage;

/**
 * One capsule in one runner. Every question is answered, with {@link SandboxMessage.Failed} at worst. One that takes too long kills
 * the runner, since steps alone do not bound time. For all threads; whoever asks bounds how many questions wait.
 */
public final class Sandbox implements AutoCloseable {
    private final RunnerPipe pipe;
    private final DataOutputStream out;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("mesh-sandbox-writer").daemon().factory());
    private final Map<Integer, CompletableFuture<SandboxMessage>> waiting = new ConcurrentHashMap<>();
    private final AtomicInteger nextNumber = new AtomicInteger();
    private volatile @Nullable String end;

    /** Writes to the runner. */
    public interface Writing {
        /** Does not close it. */
        void to(DataOutputStream runner) throws IOException;
    }

    /** Nothing can be asked before {@link #open} has answered. */
    public Sandbox(RunnerPipe pipe) {
        this.pipe = pipe;
        this.out = new DataOutputStream(new BufferedOutputStream(pipe.questions()));
        Thread.ofPlatform().name("mesh-sandbox-reader").daemon().start(this::listen);
    }

    /** @param content writes exactly {@code length} bytes */
    public CompletableFuture<SandboxMessage> open(int length, Writing content, Duration patience) {
        return send(nextNumber.getAndIncrement(), patience, runner -> {
            runner.writeInt(length);
            content.to(runner);
            runner.flush();
        });
    }

    /** Does not block. */
    public CompletableFuture<SandboxMessage> ask(SandboxMessage question, Duration patience) {
        int number = nextNumber.getAndIncrement();
        return send(number, patience, new SandboxFrame(number, question)::write);
    }

    private CompletableFuture<SandboxMessage> send(int number, Duration patience, Writing writing) {
        CompletableFuture<SandboxMessage> answer = new CompletableFuture<>();
        waiting.put(number, answer);
        try {
            writer.execute(() -> write(writing));
        } catch (RejectedExecutionException over) {
            close();
        }
        return answer.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> {
                    kill("it was ended together with another run that took too long");
                    return new SandboxMessage.Failed("it took longer than " + patience.toSeconds() + " s");
                })
                .copy();
    }

    private void write(Writing writing) {
        try {
            writing.to(out);
        } catch (IOException e) {
            kill("it could not be handed to its process (" + e.getMessage() + ")");
        }
    }

    private void listen() {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(pipe.answers()))) {
            while (true) {
                SandboxFrame frame = SandboxFrame.read(in);
                CompletableFuture<SandboxMessage> asked = waiting.remove(frame.number());
                if (asked == null) {
                    throw new IOException("an answer without a question");
                }
                asked.complete(frame.message());
            }
        } catch (IOException e) {
            kill("its process ended, most likely because it ran out of memory");
        }
    }

    /** False once the runner has ended. */
    public boolean isAlive() {
        return end == null;
    }

    private void kill(String reason) {
        String first = Objects.requireNonNullElse(end, reason);
        end = first;
        writer.shutdownNow();
        try {
            pipe.end().close();
        } catch (IOException e) {
            // It is gone already.
        }
        waiting.values().forEach(asked -> asked.complete(new SandboxMessage.Failed(first)));
    }

    @Override
    public void close() {
        kill("it was stopped");
    }
}
