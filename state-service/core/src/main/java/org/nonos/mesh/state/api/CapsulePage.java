package org.nonos.mesh.state.api;

import java.util.List;

/**
 * A page of capsules. A page may be short, or even empty, before the end of the list, because each has a limit on its work.
 *
 * @param nextCursor is empty on the last page
 * @param total counts all known capsules, or all patches, whatever the filters
 */
public record CapsulePage(List<CapsuleInfo> items, String nextCursor, int total) {

    public CapsulePage {
        items = List.copyOf(items);
    }
}
