package org.nonos.mesh.apps.sharing.zone.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.nonos.mesh.apps.sharing.zone.store.RowFormat;

/**
 * What only the owner's list shows of a zone.
 *
 * @param title one line, shortened to fit; empty if unknown
 * @param checkedAtMillis when its copies were last looked for; 0 if unknown
 */
public record ZoneNotes(String title, long checkedAtMillis) {

    static final int MAX_TITLE_CHARS = 60;
    static final ZoneNotes NONE = new ZoneNotes("", 0);
    static final RowFormat<ZoneNotes> FORMAT = new RowFormat<>(
            (it, out) -> out.var(it.title().getBytes(UTF_8)).u63(it.checkedAtMillis()),
            in -> new ZoneNotes(new String(in.var(RowFormat.MAX_LENGTH), UTF_8), in.u63()));

    public ZoneNotes {
        title = title.replaceAll("\\p{Cc}", " ");
        if (title.codePointCount(0, title.length()) > MAX_TITLE_CHARS) {
            title = title.substring(0, title.offsetByCodePoints(0, MAX_TITLE_CHARS - 1)) + "…";
        }
    }

    @Override
    public String toString() {
        return "ZoneNotes[]";
    }
}
