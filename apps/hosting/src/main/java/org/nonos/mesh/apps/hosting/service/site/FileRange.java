package org.nonos.mesh.apps.hosting.service.site;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.http.HttpRange;

/** A satisfiable range of a file (RFC 9110 §14). */
record FileRange(long offset, long length) {

    private static final int MAX_RANGES = 16;

    /** Empty if the header is to be ignored: missing, malformed, or costlier than the whole file. An empty list means 416. */
    static Optional<List<FileRange>> requested(String header, long fileBytes) {
        List<HttpRange> asked;
        try {
            // Numbers may have any length, and all that overflow lie beyond the end.
            asked = HttpRange.parseRanges(header.toLowerCase(Locale.ROOT).replaceAll("[1-9]\\d{18,}", "9".repeat(18)));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        List<FileRange> ranges = asked.stream()
                .map(it -> new FileRange(
                        it.getRangeStart(fileBytes), it.getRangeEnd(fileBytes) - it.getRangeStart(fileBytes) + 1))
                .filter(it -> it.length > 0)
                .toList();
        boolean ignored = asked.isEmpty()
                || fileBytes == 0
                || ranges.size() > MAX_RANGES
                || ranges.stream().mapToLong(FileRange::length).sum() > fileBytes;
        return ignored ? Optional.empty() : Optional.of(ranges);
    }

    String contentRange(long fileBytes) {
        return "bytes " + offset + "-" + (offset + length - 1) + "/" + fileBytes;
    }
}
