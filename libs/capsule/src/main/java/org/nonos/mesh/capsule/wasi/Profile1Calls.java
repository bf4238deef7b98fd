package org.nonos.mesh.capsule.wasi;

import java.nio.ByteBuffer;
import java.util.List;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The answers of profile 1. Receipts depend on them, so they stay as they are, also where they depart from WASI.
 *
 * @param outputs standard output and standard error
 */
record Profile1Calls(GuestFiles files, GuestMemory memory, VirtualClock clock, List<Inode.Sink> outputs)
        implements SystemCalls {
    @Override
    public int call(String name, long[] args) {
        switch (name) {
            case "clock_res_get" -> memory.putLongs((int) args[1], VirtualClock.TICK_NANOS);
            case "clock_time_get" -> memory.putLongs((int) args[2], clock.read());
            case "poll_oneoff" -> poll((int) args[0], (int) args[1], (int) args[2], (int) args[3]);
            case "fd_write" -> {
                return write((int) args[0], (int) args[1], (int) args[2], (int) args[3]);
            }
            default -> {
                return name.startsWith("fd_") || name.startsWith("path_") ? files.call(name, args) : Errno.NOSYS;
            }
        }
        return Errno.SUCCESS;
    }

    /** All that is waited for happens at once. */
    private void poll(int subscriptions, int events, int count, int result) {
        long before = clock.peek();
        for (int i = 0; i < count; i++) {
            ByteBuffer asked =
                    memory.struct(subscriptions + PollCall.SUBSCRIPTION_BYTES * i, PollCall.SUBSCRIPTION_BYTES);
            long type = asked.get(8) & 0xff;
            boolean absolute = (asked.get(40) & 1) != 0;
            if (type == 0) {
                clock.sleepUntil(asked.getLong(24) + (absolute ? 0 : before));
            }
            memory.putLongs(events + PollCall.EVENT_BYTES * i, asked.getLong(0), type << Short.SIZE, 0, 0);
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
            outputs.get(descriptor - 1).write(at, length);
            written += length;
        }
        memory.putInt(result, written);
        return Errno.SUCCESS;
    }

    @Override
    public Decoded<RunFiles> outputFiles(long maxBytes) {
        return new Decoded.Ok<>(RunFiles.NONE);
    }
}
