package org.nonos.mesh.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a list.
 *
 * @param nextCursor null on the last page
 * @param total on all pages together
 */
public record Page<T>(List<T> items, @Nullable String nextCursor, int total) {}
