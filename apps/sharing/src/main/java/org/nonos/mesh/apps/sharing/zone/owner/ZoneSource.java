package org.nonos.mesh.apps.sharing.zone.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;

/**
 * Where the files of a named zone come from. The node opens none of these paths.
 *
 * @param paths empty if unknown
 * @param excludes patterns that apply to every later version
 * @param noTimes whether modification times are left out
 */
public record ZoneSource(List<String> paths, List<String> excludes, boolean noTimes) {
    public static final ZoneSource NONE = new ZoneSource(List.of(), List.of(), false);

    private static final int MAX_TEXTS = 10_000;
    private static final int MAX_CHARS = 4_096;

    static final RowFormat<ZoneSource> FORMAT = new RowFormat<>(
            (it, out) -> {
                Fields.writeList(out, it.paths(), text -> out.var(text.getBytes(UTF_8)));
                Fields.writeList(out, it.excludes(), text -> out.var(text.getBytes(UTF_8)));
                out.u8(it.noTimes() ? 1 : 0);
            },
            in -> new ZoneSource(readTexts(in), readTexts(in), in.flag()));

    public ZoneSource {
        if (Stream.of(paths, excludes)
                .anyMatch(all ->
                        all.size() > MAX_TEXTS || all.stream().anyMatch(it -> it == null || it.length() > MAX_CHARS))) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "A zone remembers up to " + MAX_TEXTS + " paths and patterns of " + MAX_CHARS
                            + " characters; share a folder, with a .meshignore file.");
        }
        try {
            SelectionRules.of(excludes, true);
        } catch (PatternException e) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "An exclusion is not a valid pattern; write it as in a .gitignore file.");
        }
        paths = List.copyOf(paths);
        excludes = List.copyOf(excludes);
    }

    ZoneSource withoutPaths() {
        return new ZoneSource(List.of(), excludes, noTimes);
    }

    private static List<String> readTexts(ByteReader in) {
        return Fields.readList(in, MAX_TEXTS, () -> new String(in.var(RowFormat.MAX_LENGTH), UTF_8));
    }

    @Override
    public String toString() {
        return "ZoneSource[]";
    }
}
