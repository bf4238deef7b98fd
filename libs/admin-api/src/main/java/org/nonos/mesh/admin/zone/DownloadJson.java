package org.nonos.mesh.admin.zone;

import org.jspecify.annotations.Nullable;

/**
 * The progress of a read's latest download.
 *
 * @param state waiting (not requested yet), running, done, cancelled or failed
 * @param sentBytes of the files' content, so up to the read's {@code bytes}
 * @param failure a sentence if it has failed
 */
public record DownloadJson(
        String state, long sentBytes, @Nullable String failure) {}
