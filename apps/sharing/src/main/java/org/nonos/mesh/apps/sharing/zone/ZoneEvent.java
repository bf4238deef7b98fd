package org.nonos.mesh.apps.sharing.zone;

/** What is counted for metrics. No event says which zone it concerns. */
public enum ZoneEvent {
    SHARED,
    WITHDRAWN,
    RENEWED,
    CHUNK_FETCHED,
    CHUNK_SERVED,
    CHUNK_UPLOADED,
    CHUNK_DAMAGED,
    AUDIT_PASSED,
    AUDIT_SILENT,
    AUDIT_FAILED,
    RECRUITED,
    MIRROR_FULL,
    STORAGE_FAILED,
    DIRECTORY_FULL,
    BUSY,
    MALFORMED
}
