package org.nonos.mesh.admin.event;

import java.util.Map;

/**
 * Something that happened on this node.
 *
 * @param id grows by one, and over a restart by more
 * @param type stable, kebab-case: "link-up", "capsule-published"
 */
public record NodeEvent(long id, String type, long atMillis, Map<String, String> attributes) {}
