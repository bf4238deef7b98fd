package org.nonos.mesh.capsule.wasi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Answers to WASI preview 1 for one run. Each follows from the invocation, the input and the capsule alone: the clock goes a
 * microsecond for each look and as far as the module sleeps, and random bytes are hashes of the seed.
 */
public final class Wasi {
    private static final long TICK_NANOS = 1_000;
    private static final int SUBSCRIPTION_BYTES = 48;
    private static final int EVENT_BYTES = 32;

    private final Invocation invocation;
    private final GuestMemory memory;
    private final GuestFiles files;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private long nanos;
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
        this.invocation = invocation;
        this.memory = memory;
        this.files = new GuestFiles(files, input, memory);
        this.nanos = invocation.clockNanos();
    }

    /** Answers an errno. What it throws ends the run: by the module's own wish if {@link #exitCode} is there. */
    public int call(String name, long[] args) {
        switch (name) {
            case "args_sizes_get" -> measure(arguments(), (int) args[0], (int) args[1]);
            case "args_get" -> give(arguments(), (int) args[0], (int) args[1]);
            case "environ_sizes_get" -> measure(invocation.environment(), (int) args[0], (int) args[1]);
            case "environ_get" -> give(invocation.environment(), (int) args[0], (int) args[1]);
            case "clock_res_get" -> memory.putLongs((int) args[1], TICK_NANOS);
            case "clock_time_get" -> {
                nanos += TICK_NANOS;
                memory.putLongs((int) args[2], nanos);
            }
            case "random_get" -> random((int) args[0], (int) args[1]);
            case "poll_oneoff" -> poll((int) args[0], (int) args[1], (int) args[2], (int) args[3]);
            case "sched_yield" -> {}
            case "proc_exit" -> {
                exitCode = OptionalInt.of((int) args[0]);
                throw new Stop("exit");
            }
            case "fd_write" -> {
                return write((int) args[0], (int) args[1], (int) args[2], (int) args[3]);
            }
            default -> {
                return name.startsWith("fd_") || name.startsWith("path_") ? files.call(name, args) : Errno.NOSYS;
            }
        }
        return Errno.SUCCESS;
    }

    private List<String> arguments() {
        return Stream.concat(Stream.of("capsule"), invocation.arguments().stream())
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

    /** All that is waited for happens at once. */
    private void poll(int subscriptions, int events, int count, int result) {
        long before = nanos;
        for (int i = 0; i < count; i++) {
            ByteBuffer asked = memory.struct(subscriptions + SUBSCRIPTION_BYTES * i, SUBSCRIPTION_BYTES);
            long type = asked.get(8) & 0xff;
            boolean absolute = (asked.get(40) & 1) != 0;
            if (type == 0) {
                nanos = Math.max(nanos, asked.getLong(24) + (absolute ? 0 : before));
            }
            memory.putLongs(events + EVENT_BYTES * i, asked.getLong(0), type << Short.SIZE, 0, 0);
        }
        memory.putInt(result, count);
    }

    private int write(int descriptor, int vectors, int count, int result) {
        if (descriptor != 1 && descriptor != 2) {
            return Errno.BADF;
        }
        int written = 0;
        for (int i = 0; i < count; i++) {
            ByteBuffer vector = memory.struct(vectors + Long.BYTES * i, Long.BYTES);
            int at = vector.getInt();
            int length = vector.getInt();
            if (Integer.toUnsignedLong(length) + output.size() + errors.size() > invocation.mostOutputBytes()) {
                throw new Stop("it wrote more than " + invocation.mostOutputBytes() + " bytes");
            }
            (descriptor == 1 ? output : errors).writeBytes(memory.read(at, length));
            written += length;
        }
        memory.putInt(result, written);
        return Errno.SUCCESS;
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
