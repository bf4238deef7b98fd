package org.nonos.mesh.admin.zone;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * What a link or name means at one moment. A read of files stays with that version.
 *
 * @param kind {@code folder}, {@code file}, {@code labels} (a zone without files), {@code capsule}, {@code service} or {@code node}
 * @param target the id or address of a capsule, service or node
 * @param path within the zone or capsule, chosen by a stranger; for a zone of one file, its name
 * @param confirmed false if no other node confirmed this version, or that of a zone whose label led to it
 * @param contentId equal for two reads if they give the same archive
 * @param entries files and folders in the archive
 * @param fetchedBytes from other nodes so far
 * @param failure why the last download broke off
 * @param directMirror the mirror that is read without relays, and so sees this node
 * @param confirmedTimeMillis the node's time of day if its peers agree with it, else 0
 * @param folderName the name that the owner has given to the whole shared folder, if any
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false, publicBuilderConstructors = true, useUnmodifiableCollections = true)
public record ReadJson(
        String readId,
        String kind,
        @Nullable String target,
        String path,
        @Nullable String zoneId,
        @Nullable String version,
        long expiresAtMillis,
        boolean confirmed,
        String contentId,
        int entries,
        long bytes,
        long fetchedBytes,
        Map<String, String> labels,
        @Nullable String failure,
        @Nullable String directMirror,
        long confirmedTimeMillis,
        @Nullable String folderName) {

    @Override
    public String toString() {
        return "ReadJson[" + kind + "]";
    }

    /** The values of {@code kind}; {@code UNKNOWN} stands for any other. */
    public enum Kind {
        FOLDER,
        FILE,
        LABELS,
        CAPSULE,
        SERVICE,
        NODE,
        UNKNOWN
    }

    public Kind knownKind() {
        return JsonEnums.parse(kind, Kind.UNKNOWN);
    }
}
