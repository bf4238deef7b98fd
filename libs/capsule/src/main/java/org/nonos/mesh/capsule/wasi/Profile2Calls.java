package org.nonos.mesh.capsule.wasi;

import java.util.List;
import java.util.NavigableMap;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.protocol.wire.Decoded;

/** WASI preview 1 over a {@link MemoryFileSystem}, whose root is descriptor 3. */
final class Profile2Calls implements SystemCalls {
    /** The file system's size follows from the output limit, which is in the run record: 64 MiB for a run, 8 MiB for a request. */
    private static final long SPACE_PER_OUTPUT_BYTE = 8;

    private final NavigableMap<String, byte[]> capsule;
    private final GuestMemory memory;
    private final VirtualClock clock;
    private final MemoryFileSystem files;
    private final OpenFileTable table = new OpenFileTable();

    /** @param outputs standard output and standard error */
    Profile2Calls(
            SandboxMessage.Run run,
            NavigableMap<String, byte[]> capsule,
            GuestMemory memory,
            List<Inode.Sink> outputs) {
        this.capsule = capsule;
        this.memory = memory;
        this.clock = new VirtualClock(run.invocation().clockNanos());
        this.files = new MemoryFileSystem(
                capsule, run.files(), SPACE_PER_OUTPUT_BYTE * run.invocation().mostOutputBytes(), clock);
        table.add(new OpenFile(
                files.initialFile(Inode.UNKNOWN, run.input()), Rights.OF_FILE & ~Rights.WRITING, Rights.NONE));
        for (Inode.Sink sink : outputs) {
            table.add(new OpenFile(new Inode.Pipe(files.atStart(), sink), Rights.OF_FILE & ~Rights.READ, Rights.NONE));
        }
        OpenFile root = new OpenFile(files.root, Rights.OF_DIRECTORY, Rights.ALL);
        root.preopened = true;
        table.add(root);
    }

    @Override
    public int call(String name, long[] args) {
        try {
            dispatch(name, args);
            return Errno.SUCCESS;
        } catch (ErrnoException e) {
            return e.errno;
        }
    }

    private void dispatch(String name, long[] args) {
        switch (name) {
            case "clock_res_get" -> {
                VirtualClock.requireKnown((int) args[0]);
                memory.putLongs((int) args[1], VirtualClock.TICK_NANOS);
            }
            case "clock_time_get" -> {
                VirtualClock.requireKnown((int) args[0]);
                memory.putLongs((int) args[2], clock.read());
            }
            case "poll_oneoff" ->
                memory.putInt((int) args[3], new PollCall(table, memory, clock).poll((int) args[0], (int) args[1], (int)
                                args[2]));
            case "sock_accept", "sock_recv", "sock_send", "sock_shutdown" -> {
                table.get(args[0]);
                throw new ErrnoException(Errno.NOTSOCK);
            }
            default -> {
                if (name.startsWith("fd_")) {
                    new DescriptorCalls(table, memory, clock).call(name, args);
                } else {
                    new PathCalls(files, table, memory, clock).call(name, args);
                }
            }
        }
    }

    @Override
    public Decoded<RunFiles> outputFiles(long maxBytes) {
        return new OutputCollector(capsule, maxBytes).collect(files.root);
    }
}
