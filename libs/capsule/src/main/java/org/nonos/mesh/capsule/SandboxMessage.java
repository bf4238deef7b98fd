package org.nonos.mesh.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** What a node asks of a runner, and what that answers. A node reads the answers as it reads a stranger's bytes. */
public sealed interface SandboxMessage {
    /** Of a capsule that can be run or shown, packed and unpacked alike. */
    int MOST_CAPSULE_BYTES = 64 << 20;

    int MOST_BYTES = Invocation.MOST_INPUT_BYTES + (1 << 20);
    int PIECE_BYTES = 256 * 1024;
    int MOST_SENTENCE_BYTES = 2_048;

    /** Asks for one run, in a new instance. Input and files have at most 16 MiB together. */
    record Run(Invocation invocation, byte[] input, Engine engine, RunFiles files) implements SandboxMessage {
        /** Without input files. */
        public Run(Invocation invocation, byte[] input, Engine engine) {
            this(invocation, input, engine, RunFiles.NONE);
        }
    }

    /** Asks for a piece of a site's file. For users of this library: a node reads sites without a runner. */
    record Read(String path, int offset) implements SandboxMessage {}

    /**
     * The capsule is open.
     *
     * @param confined whether the kernel keeps the runner from files, sockets and other processes
     */
    record Opened(CapsuleKind kind, boolean asksClock, boolean asksRandom, int memoryMib, boolean confined)
            implements SandboxMessage {
        /** As in capsule.json. */
        public List<String> asks() {
            return Stream.of(asksClock ? "clock" : "", asksRandom ? "random" : "")
                    .filter(it -> !it.isEmpty())
                    .toList();
        }
    }

    /** @param trap what stopped the module; empty where it ended by itself */
    record Ended(
            String trap,
            int exitCode,
            long steps,
            byte[] output,
            byte[] errors,
            Bytes32 memory,
            Engine engine,
            RunFiles files)
            implements SandboxMessage {

        /** Means something only without a trap. */
        public RunDigest digest() {
            return new RunDigest(Hashes.sha256(output), Hashes.sha256(errors), exitCode, steps, memory, files.hash());
        }
    }

    /** At most {@link #PIECE_BYTES}. */
    record Piece(int fileBytes, byte[] bytes) implements SandboxMessage {}

    /** The site has no such file. */
    record NoFile() implements SandboxMessage {}

    /** @param reason a clause for people */
    record Failed(String reason) implements SandboxMessage {}

    /** Both ends are of one release, so these bytes may change with any. */
    default byte[] toBytes() {
        ByteWriter out = new ByteWriter();
        switch (this) {
            case Run it -> {
                it.invocation.write(out.u8(1).u8(it.invocation.profile().number()));
                out.u32(it.input.length).bytes(it.input).text(it.engine.name());
                it.files.write(out);
            }
            case Read it -> out.u8(2).var(it.path.getBytes(UTF_8)).u32(it.offset);
            case Opened it ->
                out.u8(3)
                        .text(it.kind.id())
                        .u8(it.asksClock ? 1 : 0)
                        .u8(it.asksRandom ? 1 : 0)
                        .u16(it.memoryMib)
                        .u8(it.confined ? 1 : 0);
            case Ended it -> {
                out.u8(4)
                        .text(printable(it.trap))
                        .i64(it.exitCode)
                        .i64(it.steps)
                        .u32(it.output.length)
                        .bytes(it.output)
                        .u32(it.errors.length)
                        .bytes(it.errors)
                        .bytes32(it.memory)
                        .text(it.engine.name());
                it.files.write(out);
            }
            case Piece it -> out.u8(5).u32(it.fileBytes).u32(it.bytes.length).bytes(it.bytes);
            case NoFile _ -> out.u8(6);
            case Failed it -> out.u8(7).text(printable(it.reason));
        }
        return out.toArray();
    }

    /** Reasons quote names from the capsule. */
    private static String printable(String text) {
        return text.isEmpty()
                ? text
                : text.substring(0, Math.min(text.length(), MOST_SENTENCE_BYTES / 4))
                        .replaceAll("\\p{C}", " ");
    }

    /** @param bytes from anyone */
    static Decoded<SandboxMessage> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        SandboxMessage message = switch (in.u8()) {
            case 1 ->
                new Run(
                        Invocation.read(in, RunProfile.read(in)),
                        blob(in, Invocation.MOST_INPUT_BYTES),
                        engine(in),
                        RunFiles.read(in));
            case 2 -> new Read(new String(in.var(0xffff), UTF_8), Invocation.atMost(in, MOST_CAPSULE_BYTES));
            case 3 ->
                new Opened(
                        CapsuleKind.ofId(in.text(MOST_SENTENCE_BYTES)).orElse(CapsuleKind.SITE),
                        in.u8() != 0,
                        in.u8() != 0,
                        in.u16(),
                        in.u8() != 0);
            case 4 ->
                new Ended(
                        in.text(MOST_SENTENCE_BYTES),
                        (int) in.i64(),
                        in.u63(),
                        blob(in, Invocation.MOST_OUTPUT_BYTES),
                        blob(in, Invocation.MOST_OUTPUT_BYTES),
                        in.bytes32(),
                        engine(in),
                        RunFiles.read(in));
            case 5 -> new Piece(Invocation.atMost(in, MOST_CAPSULE_BYTES), blob(in, PIECE_BYTES));
            case 6 -> new NoFile();
            default -> new Failed(in.text(MOST_SENTENCE_BYTES));
        };
        return in.finish(() -> message);
    }

    private static Engine engine(ByteReader in) {
        String name = in.text(MOST_SENTENCE_BYTES);
        return Arrays.stream(Engine.values())
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElse(Engine.MIXED);
    }

    private static byte[] blob(ByteReader in, int most) {
        return in.bytes(Invocation.atMost(in, most));
    }
}
