package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import java.util.Map;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.protocol.bound.BoundedMap;

/** The progress of the most recent downloads, by read. */
final class DownloadTable {
    private static final int MAX_DOWNLOADS = 256;

    private final Map<String, DownloadProgress> downloads = new BoundedMap<>(MAX_DOWNLOADS);

    synchronized DownloadProgress of(ReadTable.Read read) {
        return downloads.computeIfAbsent(read.id(), _ -> new DownloadProgress());
    }
}
