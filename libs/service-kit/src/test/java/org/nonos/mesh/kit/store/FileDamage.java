package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.stream.Stream;

/** Does to a store's files what a bad disk does. The files change in place, so an open store sees it too. */
public final class FileDamage {

    public static final int PAGE_BYTES = PageFile.PAGE_BYTES;

    private FileDamage() {}

    public static void flipBit(Path file, long position, int bit) throws IOException {
        try (RandomAccessFile raw = new RandomAccessFile(file.toFile(), "rw")) {
            raw.seek(position);
            int before = raw.read();
            raw.seek(position);
            raw.write(before ^ (1 << bit));
        }
    }

    /** Flips a bit in the first byte of each place that has these bytes, and fails if there is none. */
    public static void flipBitIn(Path file, byte[] part, int bit) throws IOException {
        byte[] all = Files.readAllBytes(file);
        boolean found = false;
        for (int at = 0; at + part.length <= all.length; at++) {
            if (Arrays.equals(all, at, at + part.length, part, 0, part.length)) {
                flipBit(file, at, bit);
                found = true;
            }
        }
        if (!found) {
            throw new AssertionError(file + " does not contain the bytes that were to be damaged");
        }
    }

    /** Pages are numbered from 1. */
    public static void zeroPage(Path file, long number) throws IOException {
        try (RandomAccessFile raw = new RandomAccessFile(file.toFile(), "rw")) {
            raw.seek((number - 1) * PAGE_BYTES);
            raw.write(new byte[PAGE_BYTES]);
        }
    }

    /** Copies the files of an open store, which are then as a killed process leaves them. */
    public static void copyAsAfterAKill(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Keeps the store's file from growing until the store is opened again. */
    public static void fillDisk(SqliteStore store) {
        store.limitPages(1);
    }

    public static void cut(Path file, long bytes) throws IOException {
        try (RandomAccessFile raw = new RandomAccessFile(file.toFile(), "rw")) {
            raw.setLength(Math.max(0, raw.length() - bytes));
        }
    }
}
