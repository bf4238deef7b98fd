package org.nonos.mesh.gateway.service.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.runner.CapsuleSettings;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.capsule.zip.ZipNames;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.site.Site;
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
        Optional<String> prefix = siteFolder(zip).map(folder -> ZipNames.path(folder + "/"));
        if (prefix.isPresent() && zip.members().noneMatch(it -> it.path().startsWith(prefix.get()) && !it.isFolder())) {
            throw new IOException("it has no files in the folder that " + CapsuleSettings.FILE + " names");
        }
        return prefix.map(it -> new CapsuleSite(id.hex(), zip, it, Optional.empty()));
    }

    private static Optional<String> siteFolder(ZipIndex zip) throws IOException {
        Optional<ZipMember> settings = zip.at(CapsuleSettings.FILE);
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
    public Optional<Entry> find(String path) {
        Optional<ZipMember> member = zip.at(prefix + path);
        if (member.filter(ZipMember::link).isPresent()) {
            throw new CallFailure(
                    CallFailure.Kind.UNPROCESSABLE,
                    ErrorCodes.NOT_RUNNABLE,
                    "This page is a symbolic link in the site's ZIP archive; its author must publish the folder itself, or use zip without -y.");
        }
        return member.map(file -> new Entry(path, false, file.bytes()))
                .or(() -> zip.at(prefix + path + "/").map(_ -> new Entry(path, true, 0)));
    }

    @Override
    public InputStream open(Entry file, long offset, long length) throws IOException {
        return zip.at(prefix + file.path()).orElseThrow().open(zip.archive(), offset, length);
    }
}
