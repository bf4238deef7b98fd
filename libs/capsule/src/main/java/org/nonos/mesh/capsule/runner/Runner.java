package org.nonos.mesh.capsule.runner;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.SandboxFrame;
import org.nonos.mesh.capsule.SandboxMessage;

/** Reads one capsule from standard input, then answers {@link SandboxFrame}s. It ends with its input, so it outlives no node. */
public final class Runner {
    private static final int THREADS = 4;
    static final long STACK_BYTES = 64 << 20;

    /** The sum of the JVM's limits for heap, metaspace and these stacks. V8 gets no more. */
    private static final long MAX_RESIDENT_BYTES = 896 << 20;

    private final DataOutputStream out;
    private final boolean hasV8;
    private final ExecutorService threads = Executors.newFixedThreadPool(
            THREADS, Thread.ofPlatform().stackSize(STACK_BYTES).factory());
    private volatile Map<String, byte[]> files = Map.of();
    private volatile @Nullable PreparedModule module;

    Runner(OutputStream answers, boolean hasV8) {
        this.hasV8 = hasV8;
        this.out = new DataOutputStream(new BufferedOutputStream(answers));
    }

    /** @param args the folder of {@link V8Library}; without it, modules run on Endive */
    public static void main(String[] args) throws IOException {
        try {
            AtomicBoolean loaded = new AtomicBoolean();
            boolean confined = Confinement.enter(() -> loaded.set(
                    args.length > 0 && V8Library.load(Path.of(args[0])) && MemoryWatchdog.start(MAX_RESIDENT_BYTES)));
            // Not System.in: its buffer asks how much there is to read, which a confined process may not.
            new Runner(new FileOutputStream(FileDescriptor.out), confined && loaded.get())
                    .serve(confined, new DataInputStream(new FileInputStream(FileDescriptor.in)));
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    void serve(boolean confined, DataInputStream in) throws IOException {
        begin(in.readNBytes(in.readInt()), confined);
        while (true) {
            SandboxFrame asked = SandboxFrame.read(in);
            answer(asked.number(), () -> answerTo(asked.message()));
        }
    }

    private void begin(byte[] bytes, boolean confined) {
        answer(0, () -> {
            CapsulePackage capsule = CapsulePackage.open(bytes);
            CapsuleSettings said = capsule.settings();
            module = said.kind() == CapsuleKind.SITE ? null : new PreparedModule(capsule, hasV8);
            files = capsule.files();
            return new SandboxMessage.Opened(
                    said.kind(),
                    said.asks().contains("clock"),
                    said.asks().contains("random"),
                    said.memoryMib(),
                    confined);
        });
    }

    private SandboxMessage answerTo(SandboxMessage question) {
        return switch (question) {
            case SandboxMessage.Run run ->
                Objects.requireNonNull(module, "a site has no program").run(run);
            case SandboxMessage.Read(String path, int offset) -> {
                byte[] file = files.get(path);
                yield file == null
                        ? new SandboxMessage.NoFile()
                        : new SandboxMessage.Piece(
                                file.length,
                                Arrays.copyOfRange(
                                        file, offset, Math.min(file.length, offset + SandboxMessage.PIECE_BYTES)));
            }
            default -> new SandboxMessage.Failed("that is no question");
        };
    }

    private void answer(int number, Callable<SandboxMessage> work) {
        threads.execute(() -> {
            SandboxMessage answer;
            try {
                answer = work.call();
            } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
                answer = new SandboxMessage.Failed(reason(e));
            }
            send(new SandboxFrame(number, answer));
        });
    }

    private synchronized void send(SandboxFrame frame) {
        try {
            frame.write(out);
        } catch (IOException nodeIsGone) {
            Runtime.getRuntime().halt(0);
        }
    }

    /** Never empty. */
    static String reason(Throwable failure) {
        String said = failure.getMessage();
        return said == null || said.isBlank() ? failure.getClass().getSimpleName() : said;
    }
}
