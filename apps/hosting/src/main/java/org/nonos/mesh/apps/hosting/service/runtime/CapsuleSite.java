package org.nonos.mesh.apps.hosting.service.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Optional;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.runner.CapsuleSettings;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.capsule.zip.ZipNames;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A site capsule's files. Thread-safe.
 *
 * @param prefix of the folder that browsers see: empty, or with a slash at its end
 */
record CapsuleSite(String version, ZipIndex zip, String prefix, Optional<Instant> modified) implements Site {

    private static final int MAX_SETTINGS_BYTES = 64 * 1024;

    /**
     * Empty for a capsule of another kind.
     *
     * @throws IOException with a clause for people
     */
    static Optional<CapsuleSite> open(Bytes32 id, ArchiveBytes bytes) throws IOException {
        if (!ZipIndex.isZip(bytes)) {
            return Optional.empty();
        }
        ZipIndex zip = switch (ZipIndex.read(bytes, id, ZipLimits.SITE)) {
            case Decoded.Ok<ZipIndex>(ZipIndex index) -> index;
            case Decoded.Refused<ZipIndex> refused -> throw new IOException(refused.detail());
        };
        Optional<String> folder = siteFolder(zip);
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        String prefix = ZipLinks.resolve(zip, ZipNames.path(folder.get()))
                .map(it -> ZipNames.path(it + "/"))
                .filter(start -> zip.members().anyMatch(it -> it.path().startsWith(start) && !it.isFolder()))
                .orElseThrow(
                        () -> new IOException("it has no files in the folder that " + CapsuleSettings.FILE + " names"));
        return Optional.of(new CapsuleSite(id.hex(), zip, prefix, Optional.empty()));
    }

    private static Optional<String> siteFolder(ZipIndex zip) throws IOException {
        Optional<ZipMember> settings =
                ZipLinks.follow(zip, CapsuleSettings.FILE).filter(it -> !it.isFolder());
        if (settings.isEmpty() && zip.at(CapsuleSettings.FILE).isPresent()) {
            throw new IOException("its " + CapsuleSettings.FILE + " is a symbolic link to no file of the capsule");
        }
        if (settings.isEmpty()) {
            return zip.at("index.html").map(_ -> "");
        }
        try (InputStream in =
                settings.get().open(zip.archive(), 0, Math.min(settings.get().bytes(), MAX_SETTINGS_BYTES))) {
            return Optional.of(CapsuleSettings.read(in.readAllBytes()))
                    .filter(it -> it.kind() == CapsuleKind.SITE)
                    .map(CapsuleSettings::folder);
        }
    }

    CapsuleSite modifiedAt(Optional<Instant> time) {
        return new CapsuleSite(version, zip, prefix, time);
    }

    @Override
    public Optional<Entry> find(String path) throws IOException {
        return ZipLinks.follow(zip, prefix + path)
                .map(it -> new Entry(path, it.isFolder(), it.isFolder() ? 0 : it.bytes()));
    }

    @Override
    public InputStream open(Entry file, long offset, long length) throws IOException {
        return ZipLinks.follow(zip, prefix + file.path()).orElseThrow().open(zip.archive(), offset, length);
    }
}
