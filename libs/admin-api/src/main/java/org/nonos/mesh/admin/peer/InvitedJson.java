package org.nonos.mesh.admin.peer;

import java.util.List;

/**
 * The node whose invitation was accepted.
 *
 * @param link the path that reports the outcome
 */
public record InvitedJson(String onionAddress, List<String> endpoints, String link) {}
