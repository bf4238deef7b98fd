package org.nonos.mesh.capsule.runner;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.capsule.SandboxFrame;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;

/**
 * A runner's usual work, from which the JVM records its ahead-of-time cache. It is not confined, since the JVM has that file to write,
 * so it reads nothing and runs no module but its own. That never becomes bytecode: its classes would go into the cache, and the JVM would
 * take them for those of any module that agree in name, length and CRC.
 */
public final class Rehearsal {
    /** So often that the JVM has seen which methods are busy. */
    private static final int RUNS = 10;

    private Rehearsal() {}

    /** @param args as for {@link Runner#main} */
    public static void main(String[] args) throws IOException {
        Confinement.rehearse();
        boolean hasV8 = args.length > 0 && V8Library.load(Path.of(args[0]));
        Pipe questions = Pipe.open();
        Pipe answers = Pipe.open();
        Thread.ofPlatform().daemon().start(() -> serve(questions, answers, hasV8));
        DataOutputStream out = new DataOutputStream(Channels.newOutputStream(questions.sink()));
        DataInputStream in = new DataInputStream(Channels.newInputStream(answers.source()));
        byte[] capsule = capsule();
        out.writeInt(capsule.length);
        out.write(capsule);
        boolean well = SandboxFrame.read(in).message() instanceof SandboxMessage.Opened;
        for (int number = 1; number <= RUNS; number++) {
            boolean interpreted = hasV8 && number % 2 == 0;
            Invocation invocation = Invocation.of(List.of("a")).in(RunProfile.V2);
            new SandboxFrame(
                            number,
                            new SandboxMessage.Run(
                                    invocation, new byte[1], interpreted ? Engine.INTERPRETER : Engine.QUICKEST))
                    .write(out);
            well &= SandboxFrame.read(in).message() instanceof SandboxMessage.Ended ended
                    && ended.engine() == (hasV8 && !interpreted ? Engine.NATIVE : Engine.INTERPRETER);
        }
        System.exit(well ? 0 : 1);
    }

    private static void serve(Pipe questions, Pipe answers, boolean hasV8) {
        try {
            new Runner(Channels.newOutputStream(answers.sink()), hasV8)
                    .serve(false, new DataInputStream(Channels.newInputStream(questions.source())));
        } catch (IOException e) {
            System.exit(1);
        }
    }

    private static byte[] capsule() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(CapsuleSettings.FILE));
            zip.write("{\"as\": \"program\"}".getBytes(US_ASCII));
            zip.putNextEntry(new ZipEntry(CapsuleSettings.USUAL_MODULE));
            zip.write(module());
        }
        return bytes.toByteArray();
    }

    /** Has each kind of section and of branch; it counts to 60, writes two bytes and exits. */
    private static byte[] module() {
        String wasi = name(ModuleRewriter.WASI);
        String write = sized("00 4101 4100 4101 4110 1000 1a 0b"); // fd_write(1, 0, 1, 16)
        String start = sized(
                "01 017f" // a local
                        + "0340" // loop
                        + "0240 2000 0e010000 0b" // br_table out of a block
                        + "4120 2000 b7 9f 390300" // stores a square root
                        + "2000 0440 4128 4120 290300 370300 05 01 0b" // if, else
                        + "2300 4101 6a 2200 2400" // counts in the global
                        + "2000 413c 48 0d00 0b" // br_if
                        + "4100 110200" // call_indirect
                        + "4100 1001 0b"); // proc_exit(0)
        return HexFormat.of()
                .parseHex("0061736d01000000"
                        + "01" + sized("03 60047f7f7f7f017f 60017f00 600000") // types
                        + "02" + sized("02" + wasi + name("fd_write") + "0000" + wasi + name("proc_exit") + "0001")
                        + "03" + sized("02 02 02") // functions
                        + "04" + sized("01 700001") // table
                        + "05" + sized("01 0001") // memory
                        + "06" + sized("01 7f01 41000b") // global
                        + "07" + sized("02" + name("memory") + "0200" + name("_start") + "0003")
                        + "09" + sized("01 00 41000b 0102") // element
                        + "0a" + sized("02" + write + start)
                        + "0b" + sized("01 00 41000b" + sized("08000000 02000000 6f6b"))); // data
    }

    private static String name(String text) {
        return sized(HexFormat.of().formatHex(text.getBytes(US_ASCII)));
    }

    /** Behind its length, which must be below 128. */
    private static String sized(String hex) {
        String digits = hex.replace(" ", "");
        return HexFormat.of().toHexDigits((byte) (digits.length() / 2)) + digits;
    }
}
