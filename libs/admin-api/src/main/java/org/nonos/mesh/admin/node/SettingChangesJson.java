package org.nonos.mesh.admin.node;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a check of the settings.
 *
 * @param changes values by key or by environment variable, which are checked as if they had been added
 */
public record SettingChangesJson(@Nullable Map<String, String> changes) {}
