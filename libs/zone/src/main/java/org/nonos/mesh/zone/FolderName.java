package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;

/** The name of the shared folder is a path of one part. The empty text stands for no name. */
final class FolderName {
    static final int MAX_BYTES = 1_024;

    private FolderName() {}

    /** The name is only a title, so one that cannot be stored is left out and does not fail the share. */
    static String storable(String name) {
        String part = name.replaceAll("[/\\\\]", "_");
        return ZonePaths.isValid(part) && part.getBytes(UTF_8).length <= MAX_BYTES ? part : "";
    }

    static String load(Snapshot snapshot, PackReader packs) throws IOException {
        Extent following = Annex.ATTRIBUTES
                .find(snapshot.lastPack(), snapshot.root().offset(), packs)
                .orElse(snapshot.root());
        Optional<Extent> body = Annex.FOLDER_NAME.find(snapshot.lastPack(), following.offset(), packs);
        String name = body.isEmpty() ? "" : ZoneException.require(ZonePaths.decode(packs.read(body.get())));
        if (name.contains("/")) {
            throw ZoneException.malformed("bad-path", "the folder's name contains a slash");
        }
        return name;
    }
}
