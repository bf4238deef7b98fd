package org.nonos.mesh.admin.zone;

/**
 * One version of a zone's files.
 *
 * @param current whether the zone's newest version has these files
 * @param entries files and folders; 0 if it was written elsewhere
 */
public record KeptVersionJson(String version, boolean current, long sharedAtMillis, int entries, long bytes) {}
