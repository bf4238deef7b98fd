package org.nonos.mesh.proof.bls;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds functions that a DLL does not export. jblst's exports only JNI wrappers, but contains all of blst and keeps its symbol table
 * (Microsoft's PE format, "COFF Symbol Table"). A section is loaded in one piece, so distances within it hold in memory.
 */
final class CoffSymbols {
    private static final int SIGNATURE_POINTER = 0x3c;
    private static final int TABLE_POINTER = 12;
    private static final int SYMBOL_COUNT = 16;

    private static final int SYMBOL_BYTES = 18;
    private static final int VALUE = 8;
    private static final int SECTION = 12;
    private static final int STORAGE_CLASS = 16;
    private static final int AUXILIARY_COUNT = 17;

    private static final int TEXT_SECTION = 1;
    private static final int EXTERNAL = 2;

    private CoffSymbols() {}

    /**
     * @param exports of the same DLL, once loaded
     * @throws IllegalArgumentException unless all its exports agree on where the code lies
     */
    static SymbolLookup lookup(byte[] dll, SymbolLookup exports) {
        Map<String, Integer> offsets = offsets(dll);
        List<Long> starts = offsets.entrySet().stream()
                .flatMap(it -> exports.find(it.getKey()).map(symbol -> symbol.address() - it.getValue()).stream())
                .distinct()
                .toList();
        if (starts.size() != 1) {
            throw new IllegalArgumentException("the DLL's symbol table is missing, or does not match its exports");
        }
        return name -> Optional.ofNullable(offsets.get(name))
                .map(offset -> MemorySegment.ofAddress(starts.getFirst() + offset));
    }

    /** Of each global symbol, from the start of the code. */
    static Map<String, Integer> offsets(byte[] dll) {
        ByteBuffer file = ByteBuffer.wrap(dll).order(ByteOrder.LITTLE_ENDIAN);
        int header = file.getInt(SIGNATURE_POINTER);
        int table = file.getInt(header + TABLE_POINTER);
        int strings = table + SYMBOL_BYTES * file.getInt(header + SYMBOL_COUNT);
        Map<String, Integer> offsets = new HashMap<>();
        for (int at = table; at < strings; at += SYMBOL_BYTES * (1 + Byte.toUnsignedInt(dll[at + AUXILIARY_COUNT]))) {
            // Only names above 8 bytes are in the string table, and all of blst's are.
            if (file.getInt(at) == 0
                    && file.getShort(at + SECTION) == TEXT_SECTION
                    && dll[at + STORAGE_CLASS] == EXTERNAL) {
                offsets.put(
                        MemorySegment.ofArray(dll).getString((long) strings + file.getInt(at + Integer.BYTES)),
                        file.getInt(at + VALUE));
            }
        }
        return offsets;
    }
}
