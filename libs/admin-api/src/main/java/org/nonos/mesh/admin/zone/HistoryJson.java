package org.nonos.mesh.admin.zone;

import java.util.List;

/**
 * The versions of a zone that its owner keeps.
 *
 * @param versions newest first
 * @param keptDays after a version is replaced
 * @param budgetBytes for the earlier versions of one zone
 * @param storedBytes of the newest version on this node's disk; it grows while that is being adopted
 */
public record HistoryJson(List<KeptVersionJson> versions, int keptDays, long budgetBytes, long storedBytes) {}
