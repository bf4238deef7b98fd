package org.nonos.mesh.capsule.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Answers to WASI preview 1 for one run. Each follows from the invocation, the input and the capsule alone: the clock goes a
 * microsecond for each look and as far as the module sleeps, and random bytes are hashes of the seed.
 */
public final class Wasi {
    private final Invocation invocation;
    private final GuestMemory memory;
    private final SystemCalls system;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private long randomBlocks;
    private OptionalInt exitCode = OptionalInt.empty();

    /** Unwinds the module. */
    private static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Stop(String why) {
            super(why, null, false, false);
        }
    }

    /** @param files by their paths, without a slash before them */
    public Wasi(Invocation invocation, byte[] input, NavigableMap<String, byte[]> files, GuestMemory memory) {
        this(new SandboxMessage.Run(invocation, input, Engine.QUICKEST), files, memory);
    }

    /** @param files of the capsule, by their paths; in profile 2 also its folders, whose paths end in a slash */
    public Wasi(SandboxMessage.Run run, NavigableMap<String, byte[]> files, GuestMemory memory) {
        this.invocation = run.invocation();
        this.memory = memory;
        List<Inode.Sink> outputs =
                List.of((at, length) -> write(output, at, length), (at, length) -> write(errors, at, length));
        this.system = switch (invocation.profile()) {
            case V1 ->
                new Profile1Calls(
                        new GuestFiles(files, run.input(), memory),
                        memory,
                        new VirtualClock(invocation.clockNanos()),
                        outputs);
            case V2 -> new Profile2Calls(run, files, memory, outputs);
        };
    }

    /** Answers an errno. What it throws ends the run: by the module's own wish if {@link #exitCode} is there. */
    public int call(String name, long[] args) {
        switch (name) {
            case "args_sizes_get" -> measure(arguments(), (int) args[0], (int) args[1]);
            case "args_get" -> give(arguments(), (int) args[0], (int) args[1]);
            case "environ_sizes_get" -> measure(invocation.environment(), (int) args[0], (int) args[1]);
            case "environ_get" -> give(invocation.environment(), (int) args[0], (int) args[1]);
            case "random_get" -> random((int) args[0], (int) args[1]);
            case "sched_yield" -> {}
            case "proc_exit" -> {
                exitCode = OptionalInt.of((int) args[0]);
                throw new Stop("exit");
            }
            default -> {
                return system.call(name, args);
            }
        }
        return Errno.SUCCESS;
    }

    private List<String> arguments() {
        return Stream.concat(Stream.of(invocation.programName()), invocation.arguments().stream())
                .toList();
    }

    private void measure(List<String> texts, int countAt, int bytesAt) {
        memory.putInt(countAt, texts.size());
        memory.putInt(
                bytesAt,
                texts.stream().mapToInt(text -> text.getBytes(UTF_8).length + 1).sum());
    }

    private void give(List<String> texts, int pointersAt, int bytesAt) {
        int at = bytesAt;
        for (int i = 0; i < texts.size(); i++) {
            byte[] bytes = (texts.get(i) + '\0').getBytes(UTF_8);
            memory.putInt(pointersAt + Integer.BYTES * i, at);
            memory.write(at, bytes);
            at += bytes.length;
        }
    }

    private void random(int at, int length) {
        for (int done = 0; done < length; done += Bytes32.LENGTH) {
            Bytes32 block = Hashes.sha256(new ByteWriter()
                    .bytes32(invocation.seed())
                    .i64(randomBlocks++)
                    .toArray());
            memory.write(at + done, Arrays.copyOf(block.toArray(), Math.min(Bytes32.LENGTH, length - done)));
        }
    }

    private void write(ByteArrayOutputStream stream, int at, int length) {
        if (Integer.toUnsignedLong(length) + output.size() + errors.size() > invocation.mostOutputBytes()) {
            throw new Stop("it wrote more than " + Plurals.count(invocation.mostOutputBytes(), "byte"));
        }
        stream.writeBytes(memory.read(at, length));
    }

    /** What is in {@code /out}, unless that breaks a limit. */
    public Decoded<RunFiles> outputFiles() {
        return system.outputFiles((long) RunFiles.MAX_BYTES - output.size() - errors.size());
    }

    /** So far. */
    public byte[] output() {
        return output.toByteArray();
    }

    /** So far. */
    public byte[] errors() {
        return errors.toByteArray();
    }

    /** Present once the module has called {@code proc_exit}. */
    public OptionalInt exitCode() {
        return exitCode;
    }
}
