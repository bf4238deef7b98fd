package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.SizeClasses;

/** Compresses blocks and encrypts them into padded packs. A block never spans two packs. */
final class PackWriter {

    /** An edit rewrites the pack in which it lies, so a version is divided into about this many. */
    private static final int PARTS = 32;

    private static final int MIN_PART_BYTES = 4 << 20;

    private final PackSink sink;
    private final RandomGenerator random;
    private final boolean compress;
    private final int maxDataBytes;
    private int limitBytes;
    private final BitSet usedNumbers = new BitSet();
    private final List<Pack> finished = new ArrayList<>();
    private @Nullable OpenPack open;

    /** @param earlier the packs of the previous version, whose numbers are taken */
    PackWriter(PackSink sink, RandomGenerator random, boolean compress, int maxDataBytes, List<Pack> earlier) {
        this.sink = sink;
        this.random = random;
        this.compress = compress;
        this.maxDataBytes = maxDataBytes;
        this.limitBytes = maxDataBytes;
        earlier.forEach(pack -> usedNumbers.set(pack.number()));
    }

    Extent write(byte[] block) throws IOException {
        return write(block, block.length);
    }

    Extent write(byte[] block, int length) throws IOException {
        Optional<byte[]> deflated = compress ? Compression.deflate(block, length) : Optional.empty();
        int storedBytes = deflated.map(bytes -> bytes.length).orElse(length);
        reserve(storedBytes);
        OpenPack pack = Objects.requireNonNull(open);
        int offset = pack.dataBytes();
        pack.append(deflated.orElse(block), storedBytes);
        return deflated.isPresent()
                ? new Extent(pack.number, offset, length, storedBytes, length, 0)
                : Extent.plain(pack.number, offset, length);
    }

    /** Into the open pack, in which room is reserved. */
    void writeAnnex(Annex annex, byte[] body) throws IOException {
        OpenPack pack = Objects.requireNonNull(open);
        byte[] bytes = annex.encode(body, pack.key);
        pack.append(bytes, bytes.length);
    }

    int maxDataBytes() {
        return maxDataBytes;
    }

    /** Chooses the size of all further packs for a version of this size. A full pack then needs no padding. */
    void sizePacksFor(long contentBytes) {
        long capsuleBytes = SizeClasses.padded(Math.clamp(contentBytes / PARTS, MIN_PART_BYTES, Pack.MAX_DATA_BYTES));
        limitBytes = (int) Math.min(
                capsuleBytes - Math.ceilDiv(capsuleBytes, ShardLayout.CHUNK_BYTES) * ZoneCipher.TAG_BYTES,
                maxDataBytes);
    }

    /** Starts a new pack unless the open one has room for so many bytes. */
    void reserve(int bytes) throws IOException {
        if (open == null || open.dataBytes() + bytes > limitBytes) {
            finishPack();
            requireRoomAfter(finished);
            open = new OpenPack(usedNumbers.nextClearBit(0));
            usedNumbers.set(open.number);
        }
    }

    static void requireRoomAfter(List<Pack> packs) throws ZoneException {
        if (packs.size() >= Snapshot.MAX_PACKS) {
            throw ZoneException.tooLarge(Snapshot.MAX_PACKS + " packs of 1 GiB");
        }
    }

    void finishPack() throws IOException {
        if (open != null) {
            finished.add(open.finish());
            open = null;
        }
    }

    List<Pack> finished() {
        return List.copyOf(finished);
    }

    private final class OpenPack {

        private final int number;
        private final byte[] key = ZoneCipher.randomKey(random);
        private final ZoneCipher cipher = new ZoneCipher(key);
        private final byte[] chunk = new byte[Pack.CHUNK_BYTES];
        private int chunks;
        private int filled;

        OpenPack(int number) {
            this.number = number;
        }

        int dataBytes() {
            return chunks * Pack.CHUNK_BYTES + filled;
        }

        void append(byte[] bytes, int length) throws IOException {
            for (int at = 0; at < length; ) {
                int count = Math.min(length - at, chunk.length - filled);
                System.arraycopy(bytes, at, chunk, filled, count);
                at += count;
                filled += count;
                if (filled == chunk.length) {
                    emit(filled);
                }
            }
        }

        Pack finish() throws IOException {
            int dataBytes = dataBytes();
            ShardLayout layout = new ShardLayout(Pack.capsuleBytes(dataBytes), Coding.FOUR_PLUS_TWO);
            while (chunks < layout.chunks()) {
                Arrays.fill(chunk, filled, chunk.length, (byte) 0);
                emit(layout.chunkLength(chunks) - ZoneCipher.TAG_BYTES);
            }
            return new Pack(number, sink.finishPack(), key, dataBytes);
        }

        private void emit(int length) throws IOException {
            sink.append(cipher.encrypt(chunks++, chunk, length));
            filled = 0;
        }
    }
}
