package org.nonos.mesh.admin.rollout;

import java.util.List;

/**
 * Lists the moves of a label.
 *
 * @param retain is how many releases the label keeps, or 0 if it keeps all
 * @param revisions begins with the oldest revision that the node remembers
 */
public record ReleaseHistoryJson(String name, int retain, List<RevisionJson> revisions) {}
