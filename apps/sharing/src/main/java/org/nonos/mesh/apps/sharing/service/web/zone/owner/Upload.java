package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.ChangesJson;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.owner.FileSource;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneChanges;

/** The files of one request, and what they have changed. */
final class Upload implements FileSource {

    private final FileSource files;
    private final Optional<Bytes32> base;
    private final Optional<String> folderName;
    private final OptionalLong expectedBytes;
    private @Nullable ChangesJson changes;

    Upload(FileSource files, @Nullable String base, Optional<String> folderName, OptionalLong expectedBytes) {
        this.expectedBytes = expectedBytes;
        this.folderName = folderName;
        this.files = files;
        this.base = Optional.ofNullable(base)
                .map(text -> Bytes32.parseHex(text)
                        .asOptional()
                        .orElseThrow(() -> CallFailure.badRequest(
                                ErrorCodes.BAD_REQUEST, "base must be the changes.contentId of the previous share.")));
    }

    @Override
    public void writeTo(EntrySink sink) throws IOException {
        files.writeTo(sink);
    }

    @Override
    public Optional<Bytes32> base() {
        return base;
    }

    @Override
    public Optional<String> folderName() {
        return folderName;
    }

    @Override
    public OptionalLong expectedBytes() {
        return expectedBytes;
    }

    @Override
    public void written(Summary summary) {
        ZoneChanges counts = summary.changes();
        changes = new ChangesJson(
                counts.added(),
                counts.changed(),
                counts.removed(),
                summary.identical(),
                summary.contentId().hex());
    }

    @Nullable
    ChangesJson changes() {
        return changes;
    }
}
