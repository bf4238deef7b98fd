package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * Says whether the node's services would start with their settings.
 *
 * @param problems is empty if all of them would. Each service reports its first problem
 * @param warnings name lines of a settings file that have no effect
 */
public record SettingsVerdictJson(List<String> problems, List<String> warnings) {}
