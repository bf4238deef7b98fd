package org.nonos.mesh.ctl.publish;

import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.zone.selection.SelectionRules;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a publication would hold, for people and as JSON.
 *
 * @param length of the capsule, in bytes
 * @param files with their lengths
 * @param links has the targets of the links that will arrive as links
 */
public record Preview(
        String name,
        long length,
        SortedMap<String, Long> files,
        SortedMap<String, Omission> omitted,
        SortedMap<String, String> links) {

    public Preview(String name, long length, SortedMap<String, Long> files, SortedMap<String, Omission> omitted) {
        this(name, length, files, omitted, Collections.emptySortedMap());
    }

    public void printFiles(PrintStream out) {
        files.forEach((file, bytes) -> out.println("%9s  %s".formatted(Sizes.bytes(bytes), PeerText.plain(file))));
        links.forEach((link, target) -> out.println("     link  " + PeerText.plain(link + " -> " + target)));
        omitted.forEach((file, why) -> out.println(" left out  " + describe(file, why)));
    }

    public void print(PrintStream out) {
        printFiles(out);
        out.println("would publish " + Sizes.count(files.size(), "file") + " as \"" + name + "\", "
                + Sizes.bytes(length) + "; nothing was published");
    }

    /** For a real publication: lists what the user did not ask to leave out, and counts the rest. */
    public static void printOmitted(SortedMap<String, Omission> omitted, PrintStream out) {
        omitted.keySet().stream()
                .filter(it -> omitted.get(it) == Omission.GIT)
                .map(it -> it.replaceAll("^.*/(?=.)|/$", ""))
                .distinct()
                .forEach(it -> out.println("leaving out " + PeerText.plain(it)));
        omitted.forEach((file, why) -> {
            if (why.isPrecaution() || why == Omission.LOCK_FILE) {
                out.println("leaving out " + describe(file, why));
            }
        });
        for (Omission why : List.of(Omission.EXCLUDE_OPTION, Omission.IGNORE_FILE)) {
            int count = (int) omitted.keySet().stream()
                    .filter(it -> omitted.get(it) == why && !("/" + it).endsWith("/" + SelectionRules.IGNORE_FILE))
                    .count();
            if (count > 0) {
                out.println("leaving out " + Sizes.count(count) + Plurals.form(count, " match of ", " matches of ")
                        + why.reason);
            }
        }
    }

    public JsonNode toJson() {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("name", name).put("length", length);
        ArrayNode listed = json.putArray("files");
        files.forEach((file, bytes) -> listed.addObject().put("path", file).put("length", bytes));
        links.forEach((link, target) ->
                json.withArrayProperty("links").addObject().put("path", link).put("target", target));
        ArrayNode leftOut = json.putArray("leftOut");
        omitted.forEach((file, why) -> leftOut.addObject().put("path", file).put("reason", why.code));
        return json;
    }

    private static String describe(String file, Omission why) {
        return PeerText.plain(file) + " (" + why.reason + ")";
    }
}
