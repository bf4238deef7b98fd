package org.nonos.mesh.capsule.wasm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.count;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.leb;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.number;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.refuse;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Refuses a module that is outside the profile, and makes any other give the same result on every engine: it counts its own steps,
 * knows one NaN, and has maxima for memory and tables. What comes out is plain WebAssembly (Core Specification 2.0, §5.5), which an
 * engine still has to validate.
 */
public final class ModuleRewriter {
    /** An exported i64: the steps that are left. Set it before the start; the module traps when it falls below 0. */
    public static final String STEPS_LEFT = "mesh:steps";

    /** The name under which the memory is exported, whatever the module calls it. */
    public static final String MEMORY_EXPORT = "mesh:memory";

    /** The only module that can be imported from. */
    public static final String WASI = "wasi_snapshot_preview1";

    /** In profile 1. */
    public static final int MOST_BYTES = 16 << 20;

    private static final byte[] HEAD = {0, 'a', 's', 'm', 1, 0, 0, 0};
    private static final int MOST_PARAMETERS = 100;
    private static final int PAGES_PER_MIB = 16;

    private static final int CUSTOM = 0;
    private static final int TYPE = 1;
    private static final int IMPORT = 2;
    private static final int FUNCTION = 3;
    private static final int TABLE = 4;
    private static final int MEMORY = 5;
    private static final int GLOBAL = 6;
    private static final int EXPORT = 7;
    private static final int ELEMENT = 9;
    private static final int CODE = 10;
    private static final int DATA = 11;
    private static final int DATA_COUNT = 12;
    private static final List<Integer> ORDER =
            List.of(TYPE, IMPORT, FUNCTION, TABLE, MEMORY, GLOBAL, EXPORT, ELEMENT, DATA_COUNT, CODE, DATA);

    /** {@code (global (mut i64) (i64.const 0))} */
    private static final byte[] COUNTER = {BinaryFormat.I64, 1, 0x42, 0, 0x0b};

    private final byte[] module;
    private final ByteReader in;
    private final int mostPages;
    private final Map<Integer, byte[]> sections = new HashMap<>();
    private final List<Integer> parametersOfType = new ArrayList<>();
    private final List<Integer> parametersOfFunction = new ArrayList<>();
    private final ModuleContext context;
    private final Initializers initializers;
    private int codeBytes;
    private int lastPlace = -1;

    private ModuleRewriter(byte[] module, int memoryMib, ModuleLimits limits) {
        this.module = module;
        this.in = new ByteReader(module);
        this.mostPages = Math.min(memoryMib, limits.memoryMib()) * PAGES_PER_MIB;
        this.context = new ModuleContext(in, limits);
        this.initializers = new Initializers(context);
    }

    /** Whether these bytes begin as a module does. */
    public static boolean isModule(byte[] bytes) {
        return Arrays.equals(Arrays.copyOf(bytes, HEAD.length), HEAD);
    }

    /** In profile 1. */
    public static Decoded<byte[]> rewrite(byte[] module, int memoryMib) {
        return switch (rewrite(module, memoryMib, RunProfile.V1)) {
            case Decoded.Ok<RewrittenModule>(RewrittenModule rewritten) -> new Decoded.Ok<>(rewritten.bytes());
            case Decoded.Refused<RewrittenModule>(String code, String detail) -> Decoded.refused(code, detail);
        };
    }

    /**
     * Checks a module against a profile, and rewrites it.
     *
     * @param module from anyone
     * @param memoryMib is lowered to what the profile allows
     */
    public static Decoded<RewrittenModule> rewrite(byte[] module, int memoryMib, RunProfile profile) {
        ModuleLimits limits = ModuleLimits.of(profile);
        return isModule(module) && module.length <= limits.moduleMib() << 20
                ? new ModuleRewriter(module, memoryMib, limits).all()
                : Decoded.refused(
                        "no-module", "it is not a WebAssembly module of at most " + limits.moduleMib() + " MiB");
    }

    private Decoded<RewrittenModule> all() {
        in.bytes(HEAD.length);
        sections.put(GLOBAL, new ByteWriter().u8(1).bytes(COUNTER).toArray());
        while (in.remaining() > 0 && !in.failed()) {
            section(in.u8(), BinaryFormat.length(in));
        }
        if (!sections.containsKey(MEMORY) || !sections.containsKey(EXPORT)) {
            refuse(in, "no memory or no exports; build it for wasm32-wasi");
        }
        return in.finish(() -> new RewrittenModule(joinSections(), codeBytes, context.usesSimd));
    }

    /** Into an array of the exact size, since a few copies of a large module would fill the heap. */
    private byte[] joinSections() {
        ByteBuffer out = ByteBuffer.allocate(HEAD.length
                + sections.values().stream()
                        .mapToInt(content -> 1 + leb(content.length).length + content.length)
                        .sum());
        out.put(HEAD);
        for (int id : ORDER) {
            byte[] content = sections.get(id);
            if (content != null) {
                out.put((byte) id).put(leb(content.length)).put(content);
            }
        }
        return out.array();
    }

    private void section(int id, int length) {
        int end = in.position() + length;
        if (id == CUSTOM) {
            rest(end);
            return;
        }
        if (ORDER.indexOf(id) <= lastPlace) {
            refuse(in, "a start function, exceptions, or sections out of order");
        }
        lastPlace = ORDER.indexOf(id);
        int from = in.position();
        int items = countItems(id);
        sections.put(
                id,
                switch (id) {
                    case GLOBAL -> {
                        context.globals = items;
                        yield new ByteWriter()
                                .bytes(leb(items + 1L))
                                .bytes(unchanged(() -> repeat(items, initializers::global)))
                                .bytes(COUNTER)
                                .toArray();
                    }
                    case EXPORT -> exports(items, end);
                    case ELEMENT, DATA -> {
                        repeat(items, id == DATA ? initializers::dataSegment : initializers::elementSegment);
                        yield Arrays.copyOfRange(module, from, in.position());
                    }
                    case DATA_COUNT -> leb(items);
                    default -> items(id, items, length);
                });
        if (id == CODE) {
            codeBytes = length;
        }
        if (in.position() != end) {
            refuse(in, "a section of a wrong length");
        }
    }

    private int countItems(int id) {
        int max = context.limits.items();
        return switch (id) {
            case TYPE -> count(in, max, "types");
            case IMPORT -> count(in, max, "imports");
            case FUNCTION, CODE -> count(in, context.limits.functions(), "functions");
            case TABLE -> count(in, 1, "table");
            case MEMORY -> count(in, 1, "memory");
            case GLOBAL -> count(in, max, "globals");
            case EXPORT -> count(in, max, "exports");
            case ELEMENT -> count(in, max, "element segments");
            default -> count(in, max, "data segments");
        };
    }

    private void repeat(int times, Runnable read) {
        for (int i = 0; i < times && !in.failed(); i++) {
            read.run();
        }
    }

    /** Adds the counter of steps and the memory. */
    private byte[] exports(int items, int end) {
        ByteWriter out = new ByteWriter().bytes(leb(items + 2L));
        out.u8(STEPS_LEFT.length()).bytes(STEPS_LEFT.getBytes(UTF_8)).u8(3).bytes(leb(context.globals));
        out.u8(MEMORY_EXPORT.length())
                .bytes(MEMORY_EXPORT.getBytes(UTF_8))
                .u8(2)
                .u8(0);
        return out.bytes(rest(end)).toArray();
    }

    private byte[] items(int id, int items, int length) {
        ByteWriter out = new ByteWriter(length + length / 4 + Long.BYTES).bytes(leb(items));
        for (int i = 0; i < items && !in.failed(); i++) {
            out.bytes(item(id, i));
        }
        return out.toArray();
    }

    private byte[] rest(int end) {
        return in.bytes(Math.max(0, end - in.position()));
    }

    private byte[] item(int id, int index) {
        return switch (id) {
            case TYPE -> unchanged(this::type);
            case IMPORT -> unchanged(this::imported);
            case FUNCTION -> unchanged(() -> parametersOfFunction.add(at(parametersOfType, number(in))));
            case TABLE ->
                new ByteWriter()
                        .bytes(unchanged(context::valueType))
                        .bytes(limits(context.limits.tableEntries(), "entries in a table", _ -> {}))
                        .toArray();
            case MEMORY ->
                limits(
                        mostPages,
                        "pages of memory (" + mostPages / PAGES_PER_MIB + " MiB)",
                        pages -> context.maxPages = pages);
            default -> {
                byte[] body = new BodyRewriter(module, context, at(parametersOfFunction, index))
                        .rewrite(count(in, context.limits.functionBytes(), "bytes in a function"));
                yield new ByteWriter(body.length + 5)
                        .bytes(leb(body.length))
                        .bytes(body)
                        .toArray();
            }
        };
    }

    private byte[] unchanged(Runnable read) {
        int from = in.position();
        read.run();
        return Arrays.copyOfRange(module, from, in.position());
    }

    private int at(List<Integer> known, long index) {
        if (index < 0 || index >= known.size()) {
            refuse(in, "a function without a type");
            return 0;
        }
        return known.get((int) index);
    }

    private void type() {
        if (in.u8() != 0x60) {
            refuse(in, "a type for garbage collection, which is not supported");
        }
        parametersOfType.add(valueTypes());
        valueTypes();
    }

    private int valueTypes() {
        int count = count(in, MOST_PARAMETERS, "parameters or results");
        for (int i = 0; i < count && !in.failed(); i++) {
            context.valueType();
        }
        return count;
    }

    private void imported() {
        String from = name();
        String what = name();
        if (!from.equals(WASI) || in.u8() != 0) {
            refuse(in, "an import that is not a function of WASI preview 1: " + from + "." + what);
        }
        number(in);
    }

    private String name() {
        return new String(in.bytes(count(in, 128, "bytes in a name")), UTF_8);
    }

    private byte[] limits(int most, String what, IntConsumer onMaximum) {
        int flags = in.u8();
        if (flags > 1) {
            refuse(in, "shared or 64-bit memory");
        }
        int least = count(in, most, what);
        int maximum = flags == 1 ? Math.clamp(number(in), 0, most) : most;
        onMaximum.accept(maximum);
        return new ByteWriter().u8(1).bytes(leb(least)).bytes(leb(maximum)).toArray();
    }
}
