package org.nonos.mesh.protocol.air;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Frames in a file: back to back and all of one length, so that whatever cuts the file into datagrams cuts between frames; or as
 * the texts of QR codes. Readers pass over what is damaged, missing or foreign.
 */
public final class FrameFile {

    public static final int MAX_BYTES = 24 << 20;

    /** Of a QR code's text. With base32 in upper case, the code is in the dense alphanumeric mode. */
    public static final String PREFIX = "NONOS-AIR:";

    private static final int MAX_FRAMES = 65_536;
    private static final int MAX_OBJECTS = 256;
    private static final int MAX_DISTANCES = 4;
    private static final int LEAST_FRAME_BYTES = AirSymbol.OVERHEAD_BYTES + ObjectHead.LEAST_SYMBOL_BYTES;
    /** A line that is too short for any frame was wrapped, as mail does, and goes on in the lines that hold only digits. */
    private static final Pattern CODE = Pattern.compile(
            PREFIX + "([A-Z2-7]{160," + Base32.digits(AirFrame.MAX_BYTES)
                    + "}+|[A-Z2-7]{1,159}+(?:\\r?\\n[A-Z2-7]{1,200}+$){1,64}+)",
            Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);

    private FrameFile() {}

    public static String text(AirFrame frame) {
        return PREFIX + Base32.encode(frame.encode()).toUpperCase(Locale.ROOT);
    }

    /** A refusal's detail follows the file's name. */
    public static Decoded<List<AirFrame>> read(byte[] file) {
        if (file.length > MAX_BYTES) {
            return Decoded.refused("oversized", "has more than " + (MAX_BYTES >> 20) + " MiB");
        }
        List<AirFrame> frames = backToBack(file);
        if (frames.isEmpty()) {
            CODE.matcher(SavedText.forSearch(file))
                    .results()
                    .limit(MAX_FRAMES)
                    .forEach(code -> Base32.decode(
                                    code.group(1).replaceAll("\\s", "").toLowerCase(Locale.ROOT))
                            .then(AirFrame::decode)
                            .asOptional()
                            .ifPresent(frames::add));
        }
        return frames.isEmpty()
                ? Decoded.refused(
                        "no-frames",
                        "is no release file, and holds neither frames written by mesh broadcast --to nor the texts of its QR codes,"
                                + " which begin with " + PREFIX)
                : Decoded.ok(frames);
    }

    private static List<AirFrame> backToBack(byte[] file) {
        List<AirFrame> frames = new ArrayList<>();
        Map<ByteBuffer, Integer> lengths = new NewestMap<>(MAX_OBJECTS);
        // What only begins like a frame costs a search, so there is an end to that too.
        int tries = 2 * MAX_FRAMES;
        int at = 0;
        while (at + AirSymbol.COMMON_BYTES < file.length && frames.size() < MAX_FRAMES && tries > 0) {
            int length = 0;
            if (file[at] == AirFrame.MAGIC && (file[at + 1] == AirBeacon.TYPE || file[at + 1] == AirSymbol.TYPE)) {
                tries--;
                length = file[at + 1] == AirBeacon.TYPE ? beaconBytes(file, at) : symbolBytes(file, at, lengths);
            }
            Optional<AirFrame> frame = length == 0 || at + length > file.length
                    ? Optional.empty()
                    : AirFrame.decode(Arrays.copyOfRange(file, at, at + length)).asOptional();
            frame.ifPresent(frames::add);
            at += frame.isPresent() ? length : 1;
        }
        return frames;
    }

    private static int beaconBytes(byte[] file, int at) {
        ByteReader in = new ByteReader(file, at + 2, Math.min(AirFrame.LORA_BYTES, file.length - at - 2));
        AirBeacon.read(in);
        return in.failed() ? 0 : Math.min(AirFrame.LORA_BYTES, file.length - at - 2) - in.remaining() + 2;
    }

    /**
     * As far as the next frame of the same object. One distance may span a beacon or a damaged frame, or lack bytes, so that one counts
     * which is first seen twice, or else the shortest.
     */
    private static int symbolBytes(byte[] file, int at, Map<ByteBuffer, Integer> lengths) {
        ByteBuffer head = ByteBuffer.wrap(file, at, AirSymbol.COMMON_BYTES);
        if (!lengths.containsKey(head)) {
            NavigableSet<Integer> seen = new TreeSet<>();
            int from = at;
            int distance = distanceToNext(file, from);
            while (distance > 0 && seen.size() < MAX_DISTANCES && seen.add(distance)) {
                from += distance;
                distance = distanceToNext(file, from);
            }
            if (!seen.isEmpty()) {
                lengths.put(head, seen.contains(distance) ? distance : seen.first());
            }
        }
        return lengths.getOrDefault(head, 0);
    }

    /** 0 where none follows. An object cannot hold its own head, which is its hash. */
    private static int distanceToNext(byte[] file, int at) {
        int common = AirSymbol.COMMON_BYTES;
        int last = Math.min(at + AirFrame.MAX_BYTES, file.length - common);
        for (int next = at + LEAST_FRAME_BYTES; next <= last; next++) {
            if (file[next] == AirFrame.MAGIC && Arrays.equals(file, at, at + common, file, next, next + common)) {
                return next - at;
            }
        }
        return 0;
    }
}
