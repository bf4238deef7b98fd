package org.nonos.mesh.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * All that a run depends on, beside the capsule and the input.
 *
 * @param environment each as NAME=value
 * @param clockNanos what the module's clock shows at its start
 * @param seed of its random bytes
 * @param mostOutputBytes standard output and standard error together
 * @param programName {@code argv[0]}; fixed in profile 1
 */
public record Invocation(
        List<String> arguments,
        List<String> environment,
        long clockNanos,
        Bytes32 seed,
        long mostSteps,
        int mostOutputBytes,
        RunProfile profile,
        String programName) {
    public static final String DEFAULT_PROGRAM_NAME = "capsule";
    public static final int MOST_TEXTS = 255;
    public static final int MOST_TEXT_BYTES = 16_384;
    public static final int MOST_INPUT_BYTES = 16 << 20;
    public static final int MOST_OUTPUT_BYTES = 8 << 20;
    private static final long RUN_STEPS = 100_000_000_000L;

    public Invocation {
        if (profile == RunProfile.V1 && !programName.equals(DEFAULT_PROGRAM_NAME)) {
            throw new IllegalArgumentException("profile 1 has no program name");
        }
    }

    /** In profile 1. */
    public Invocation(
            List<String> arguments,
            List<String> environment,
            long clockNanos,
            Bytes32 seed,
            long mostSteps,
            int mostOutputBytes) {
        this(arguments, environment, clockNanos, seed, mostSteps, mostOutputBytes, RunProfile.V1, DEFAULT_PROGRAM_NAME);
    }

    /** A run in profile 1 that anybody can repeat: in 1970, with a seed of zeros. */
    public static Invocation of(List<String> arguments) {
        return new Invocation(arguments, List.of(), 0, Bytes32.ZERO, RUN_STEPS, MOST_OUTPUT_BYTES);
    }

    /** Likewise, in profile 2. */
    public static Invocation of(String programName, List<String> arguments, List<String> environment) {
        return new Invocation(
                arguments, environment, 0, Bytes32.ZERO, RUN_STEPS, MOST_OUTPUT_BYTES, RunProfile.V2, programName);
    }

    /** The same in another profile. */
    public Invocation in(RunProfile other) {
        return new Invocation(arguments, environment, clockNanos, seed, mostSteps, mostOutputBytes, other, programName);
    }

    /** The same with no more steps than these. */
    public Invocation within(long steps) {
        return new Invocation(
                arguments,
                environment,
                clockNanos,
                seed,
                Math.min(mostSteps, steps),
                mostOutputBytes,
                profile,
                programName);
    }

    /** The same at another time, with another seed. */
    public Invocation at(long nanos, Bytes32 otherSeed) {
        return new Invocation(
                arguments, environment, nanos, otherSeed, mostSteps, mostOutputBytes, profile, programName);
    }

    void write(ByteWriter out) {
        for (List<String> texts : List.of(arguments, environment)) {
            out.u8(texts.size());
            texts.forEach(text -> out.var(text.getBytes(UTF_8)));
        }
        out.u63(clockNanos).bytes32(seed).u63(mostSteps).u32(mostOutputBytes);
        if (profile != RunProfile.V1) {
            out.text(programName);
        }
    }

    static Invocation read(ByteReader in, RunProfile profile) {
        return new Invocation(
                texts(in),
                texts(in),
                in.u63(),
                in.bytes32(),
                in.u63(),
                atMost(in, MOST_OUTPUT_BYTES),
                profile,
                profile == RunProfile.V1 ? DEFAULT_PROGRAM_NAME : in.text(MOST_TEXT_BYTES));
    }

    private static List<String> texts(ByteReader in) {
        List<String> texts = new ArrayList<>();
        for (int left = in.u8(); left > 0 && !in.failed(); left--) {
            byte[] bytes = in.var(MOST_TEXT_BYTES);
            texts.add(new String(bytes, UTF_8));
            if (!Arrays.equals(bytes, texts.getLast().getBytes(UTF_8))) {
                in.fail("bad-text", "an argument is not UTF-8");
            }
        }
        return texts;
    }

    /** A u32 within a bound. */
    static int atMost(ByteReader in, int most) {
        long count = in.u32();
        if (count > most) {
            in.fail("too-long", count + " bytes, at most " + most);
        }
        return in.failed() ? 0 : (int) count;
    }
}
