package org.nonos.mesh.capsule.wasm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.count;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.leb;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.number;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.refuse;
import static org.nonos.mesh.capsule.wasm.BinaryFormat.valueType;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    /** The only module that can be imported from. */
    public static final String WASI = "wasi_snapshot_preview1";

    public static final int MOST_BYTES = 16 << 20;

    private static final byte[] HEAD = {0, 'a', 's', 'm', 1, 0, 0, 0};
    private static final int MOST_ITEMS = 50_000;
    private static final int MOST_FUNCTION_BYTES = 500_000;
    private static final int MOST_PARAMETERS = 100;
    private static final int MOST_TABLE_ENTRIES = 100_000;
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
    private int globals;
    private int lastPlace = -1;

    private ModuleRewriter(byte[] module, int memoryMib) {
        this.module = module;
        this.in = new ByteReader(module);
        this.mostPages = memoryMib * PAGES_PER_MIB;
    }

    /** Whether these bytes begin as a module does. */
    public static boolean isModule(byte[] bytes) {
        return Arrays.equals(Arrays.copyOf(bytes, HEAD.length), HEAD);
    }

    /** @param module from anyone */
    public static Decoded<byte[]> rewrite(byte[] module, int memoryMib) {
        return isModule(module) && module.length <= MOST_BYTES
                ? new ModuleRewriter(module, memoryMib).all()
                : Decoded.refused("no-module", "it is no WebAssembly module of at most 16 MiB");
    }

    private Decoded<byte[]> all() {
        ByteWriter out = new ByteWriter(module.length).bytes(in.bytes(HEAD.length));
        sections.put(GLOBAL, new ByteWriter().u8(1).bytes(COUNTER).toArray());
        while (in.remaining() > 0 && !in.failed()) {
            section(in.u8(), count(in, MOST_BYTES, "bytes"));
        }
        if (!sections.containsKey(MEMORY) || !sections.containsKey(EXPORT)) {
            refuse(in, "no memory or no exports; build it for wasm32-wasi");
        }
        for (int id : ORDER) {
            byte[] content = sections.get(id);
            if (content != null) {
                out.u8(id).bytes(leb(content.length)).bytes(content);
            }
        }
        return in.finish(out::toArray);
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
        int items = count(
                in,
                id == TABLE || id == MEMORY ? 1 : MOST_ITEMS,
                "of one kind: memories, tables, functions or the like");
        ByteWriter out = new ByteWriter().bytes(leb(id == GLOBAL || id == EXPORT ? items + 1 : items));
        switch (id) {
            case GLOBAL -> {
                globals = items;
                out.bytes(rest(end)).bytes(COUNTER);
            }
            case EXPORT ->
                out.bytes(rest(end))
                        .u8(STEPS_LEFT.length())
                        .bytes(STEPS_LEFT.getBytes(UTF_8))
                        .u8(3)
                        .bytes(leb(globals));
            case ELEMENT, DATA, DATA_COUNT -> out.bytes(rest(end));
            default -> {
                for (int i = 0; i < items && !in.failed(); i++) {
                    out.bytes(item(id, i));
                }
            }
        }
        if (in.position() != end) {
            refuse(in, "a section of a wrong length");
        }
        sections.put(id, out.toArray());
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
                        .bytes(unchanged(() -> valueType(in)))
                        .bytes(limits(MOST_TABLE_ENTRIES, "entries in a table"))
                        .toArray();
            case MEMORY -> limits(mostPages, "pages of memory");
            default -> {
                byte[] body = new BodyRewriter(module, in, at(parametersOfFunction, index), globals)
                        .rewrite(count(in, MOST_FUNCTION_BYTES, "bytes in a function"));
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
            refuse(in, "a type of garbage collection");
        }
        parametersOfType.add(valueTypes());
        valueTypes();
    }

    private int valueTypes() {
        int count = count(in, MOST_PARAMETERS, "parameters or results");
        for (int i = 0; i < count && !in.failed(); i++) {
            valueType(in);
        }
        return count;
    }

    private void imported() {
        String from = name();
        String what = name();
        if (!from.equals(WASI) || in.u8() != 0) {
            refuse(in, "an import that is no function of WASI preview 1: " + from + "." + what);
        }
        number(in);
    }

    private String name() {
        return new String(in.bytes(count(in, 128, "bytes in a name")), UTF_8);
    }

    private byte[] limits(int most, String what) {
        int flags = in.u8();
        if (flags > 1) {
            refuse(in, "shared or 64-bit memory");
        }
        int least = count(in, most, what);
        return new ByteWriter()
                .u8(1)
                .bytes(leb(least))
                .bytes(leb(flags == 1 ? Math.clamp(number(in), 0, most) : most))
                .toArray();
    }
}
