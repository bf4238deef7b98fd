package org.nonos.mesh.capsule.zip;

/**
 * The limits that each use sets for a whole archive. They are checked against the directory before any file is read, and no file can
 * yield more bytes than the directory states.
 *
 * @param maxMembers counts files and folders
 * @param maxBytes limits the sum of the expanded sizes
 * @param maxCompressedFileBytes limits each compressed file, before and after it is expanded
 * @param allowsPreamble whether the archive may have been appended to other bytes, such as a launch script
 */
public record ZipLimits(int maxMembers, long maxBytes, long maxCompressedFileBytes, boolean allowsPreamble) {

    /** A site is never unpacked. Its compressed files are limited because serving a range means inflating everything before it. */
    public static final ZipLimits SITE = new ZipLimits(ZipIndex.MAX_MEMBERS, Long.MAX_VALUE, 64 << 20, false);

    /** The runner holds all of a program's files in memory. */
    public static final ZipLimits RUN = new ZipLimits(10_000, 64 << 20, Long.MAX_VALUE, false);

    private static final int MAX_UNPACKED_MEMBERS = 1 << 22;
    private static final int MAX_EXPANSION = 100;
    private static final long ALWAYS_ALLOWED_BYTES = 256 << 20;

    /** Returns the limits for writing to a disk. An archive may expand to 256 MiB or to 100 times its size, whichever is more. */
    public static ZipLimits unpacking(long archiveBytes) {
        long proportional = Math.min(archiveBytes, Long.MAX_VALUE / MAX_EXPANSION) * MAX_EXPANSION;
        return new ZipLimits(MAX_UNPACKED_MEMBERS, Math.max(ALWAYS_ALLOWED_BYTES, proportional), Long.MAX_VALUE, true);
    }
}
