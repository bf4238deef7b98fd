package org.nonos.mesh.capsule.zip;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.nonos.mesh.capsule.zip.ZipDirectory.Listing;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Finds the members of a ZIP archive by their paths. It keeps eight bytes for each, a hash of the path and the place of its record, where
 * ZIP libraries keep every record in memory. It is immutable.
 *
 * <p>Every member of an index is stored or deflated and is not encrypted. No path leads outside the archive, and no two files share one.
 */
public final class ZipIndex {

    /** A site may have this many files and folders. */
    public static final int MAX_MEMBERS = 1 << 20;

    /** This refusal code means that the bytes are of another format. */
    public static final String NOT_ZIP = "not-zip";

    /** This refusal code means that the archive is damaged, ambiguous or unsafe, or uses a feature that is not supported. */
    public static final String BAD_ZIP = "bad-zip";

    /** This refusal code means that the archive has too many files, or expands to too many bytes. */
    public static final String TOO_LARGE = "too-large";

    private static final long OFFSET_MASK = (1L << ZipDirectory.OFFSET_BITS) - 1;
    private static final String TWICE = "appears twice";

    private final ZipDirectory directory;
    private final Bytes32 salt;
    private final long[] keys;

    private ZipIndex(ZipDirectory directory, Bytes32 salt, long[] keys) {
        this.directory = directory;
        this.salt = salt;
        this.keys = keys;
    }

    /** Returns whether the bytes begin with a member of a ZIP archive. */
    public static boolean isZip(ArchiveBytes archive) {
        return archive.slice(0, Integer.BYTES)
                .filter(it -> it.getInt() == ZipMember.HEADER_SIGNATURE)
                .isPresent();
    }

    /** Reads the archive within {@link ZipLimits#SITE}. */
    public static Decoded<ZipIndex> read(ArchiveBytes archive, Bytes32 salt) {
        return read(archive, salt, ZipLimits.SITE);
    }

    /**
     * Reads the directory, and refuses the whole archive if any member is unusable. A refusal's detail is a clause that is safe to show.
     *
     * @param salt is random or depends on all of the archive, so that its author cannot choose names whose hashes collide
     */
    public static Decoded<ZipIndex> read(ArchiveBytes archive, Bytes32 salt, ZipLimits limits) {
        return ZipDirectory.find(archive).then(directory -> {
            if (directory.preambleBytes() > 0 && !limits.allowsPreamble()) {
                return ZipDirectory.damaged();
            }
            Builder builder = new Builder(directory, salt, limits);
            return directory.scan(limits.maxMembers(), builder).then(_ -> builder.build());
        });
    }

    /**
     * Finds one file or link in a single pass over the directory. Faults of other members do not matter, because they are not read.
     *
     * @param typed is a path that may begin with {@code ./}, and whose accents may be composed or decomposed
     */
    public static Decoded<Optional<ZipMember>> findFile(ArchiveBytes archive, String typed) {
        List<String> spellings = ZipNames.spellings(typed);
        Map<String, Decoded<ZipMember>> found = new HashMap<>();
        Consumer<Listing> collect = listing -> {
            ZipMember member = listing.member();
            if (!member.isFolder() && spellings.contains(member.path())) {
                found.merge(member.path(), listing.usable(), (_, _) -> ZipMember.refused(member.name(), TWICE));
            }
        };
        return ZipDirectory.find(archive)
                .then(directory -> directory.scan(Integer.MAX_VALUE, collect))
                .then(_ -> spellings.stream()
                        .filter(found::containsKey)
                        .findFirst()
                        .map(found::get)
                        .map(best -> best.then(member -> Decoded.ok(Optional.of(member))))
                        .orElseGet(() -> Decoded.ok(Optional.empty())));
    }

    /** Returns the member with this {@link ZipMember#path}. A folder is found only if the archive lists it. */
    public Optional<ZipMember> at(String path) {
        return allAt(path).findFirst();
    }

    /** Returns the member with exactly this {@link ZipMember#name}. Most callers want {@link #at}. */
    public Optional<ZipMember> find(String name) {
        return Stream.of(name, ZipNames.withSlashes(name))
                .distinct()
                .flatMap(it -> allAt(ZipNames.path(it)))
                .filter(member -> member.name().equals(name))
                .findFirst();
    }

    private Stream<ZipMember> allAt(String path) {
        long hash = hash(salt, path);
        int found = Arrays.binarySearch(keys, hash);
        return Arrays.stream(keys, found < 0 ? -found - 1 : found, keys.length)
                .takeWhile(key -> (key & ~OFFSET_MASK) == hash)
                .mapToObj(this::memberOf)
                .filter(member -> member.path().equals(path));
    }

    /** Reads the directory again, as far as the stream is used. A folder may be listed more than once. */
    public Stream<ZipMember> members() {
        return keys.length == 0
                ? Stream.empty()
                : Stream.iterate(memberAt(directory.start()), it -> memberAt(it.nextAt()))
                        .limit(keys.length);
    }

    public int size() {
        return keys.length;
    }

    public ArchiveBytes archive() {
        return directory.archive();
    }

    private ZipMember memberOf(long key) {
        return memberAt(directory.start() + (key & OFFSET_MASK));
    }

    private ZipMember memberAt(long at) {
        return directory.listingAt(at).orElseThrow().member();
    }

    private Optional<ZipMember> repeatedFile() {
        return IntStream.range(1, keys.length)
                .filter(i -> (keys[i] & ~OFFSET_MASK) == (keys[i - 1] & ~OFFSET_MASK))
                .mapToObj(i -> memberOf(keys[i]))
                .filter(member -> !member.isFolder() && !at(member.path()).equals(Optional.of(member)))
                .findFirst();
    }

    private static long hash(Bytes32 salt, String path) {
        return ByteBuffer.wrap(Hashes.sha256(salt.toArray(), path.getBytes(UTF_8))
                                .toArray())
                        .getLong()
                & ~OFFSET_MASK;
    }

    /** Collects the keys, and remembers the first reason to refuse the archive. */
    private static final class Builder implements Consumer<Listing> {

        private final ZipDirectory directory;
        private final Bytes32 salt;
        private final ZipLimits limits;
        private final LongStream.Builder keys = LongStream.builder();
        private Decoded<Long> totalBytes = Decoded.ok(0L);

        Builder(ZipDirectory directory, Bytes32 salt, ZipLimits limits) {
            this.directory = directory;
            this.salt = salt;
            this.limits = limits;
        }

        @Override
        public void accept(Listing listing) {
            totalBytes = totalBytes.then(total -> listing.usable().then(member -> add(total, member)));
            keys.add(hash(salt, listing.member().path()) | (listing.at() - directory.start()));
        }

        private Decoded<Long> add(long total, ZipMember member) {
            if (member.deflated() && Math.max(member.bytes(), member.storedBytes()) > limits.maxCompressedFileBytes()) {
                return ZipMember.refused(
                        member.name(),
                        "is compressed and has more than " + (limits.maxCompressedFileBytes() >> 20)
                                + " MiB; publish the unpacked folder");
            }
            return member.bytes() > limits.maxBytes() - total
                    ? Decoded.refused(TOO_LARGE, "it expands to more than " + (limits.maxBytes() >> 20) + " MiB")
                    : Decoded.ok(total + member.bytes());
        }

        Decoded<ZipIndex> build() {
            return totalBytes.then(_ -> {
                long[] sorted = keys.build().toArray();
                Arrays.sort(sorted);
                ZipIndex index = new ZipIndex(directory, salt, sorted);
                return index.repeatedFile()
                        .map(repeated -> ZipMember.<ZipIndex>refused(repeated.name(), TWICE))
                        .orElse(Decoded.ok(index));
            });
        }
    }
}
