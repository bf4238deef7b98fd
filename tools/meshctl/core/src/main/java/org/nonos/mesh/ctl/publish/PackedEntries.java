package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.text.Plurals;

/** Describes all that a packed folder records of each path, so that people can see why two copies give different capsules. */
public final class PackedEntries {

    private static final String FOLDER = "a folder";

    private PackedEntries() {}

    static SortedMap<String, String> of(ScannedFolder folder, PackedLinks links) throws IOException {
        SortedMap<String, String> entries = new TreeMap<>();
        folder.folders().forEach(it -> entries.put(it, FOLDER));
        for (Map.Entry<String, ScannedFile> each : folder.files().entrySet()) {
            FileVersion version = each.getValue().version();
            entries.put(
                    each.getKey(),
                    file(version.bytes(), (int) each.getValue().crc(), UnixModes.isExecutable(version.path())));
        }
        links.targets()
                .forEach((name, target) ->
                        entries.put(name, link(target, links.stored().containsKey(name))));
        return entries;
    }

    public static SortedMap<String, String> of(ZipIndex zip) throws IOException {
        SortedMap<String, String> entries = new TreeMap<>();
        for (ZipMember member : zip.members().filter(it -> !it.path().isEmpty()).toList()) {
            String name = member.path().replaceFirst("/$", "");
            if (member.link() || !member.copyOf().isEmpty()) {
                entries.put(name, link(ZipLinks.target(member, zip.archive()), member.link()));
            } else {
                entries.put(name, member.isFolder() ? FOLDER : file(member.bytes(), member.crc(), member.executable()));
            }
        }
        return entries;
    }

    private static String file(long bytes, int crc, boolean executable) {
        return (executable ? "an executable file" : "a file") + " of " + Plurals.count(bytes, "byte") + " (CRC "
                + HexFormat.of().toHexDigits(crc) + ")";
    }

    private static String link(String target, boolean stored) {
        return "a link to " + target + (stored ? " (--keep-links)" : "");
    }
}
