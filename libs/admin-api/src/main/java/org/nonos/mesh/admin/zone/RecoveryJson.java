package org.nonos.mesh.admin.zone;

import java.util.List;

/**
 * The result of asking the mirrors for keys.
 *
 * @param warnings sentences on what could not be had
 */
public record RecoveryJson(List<String> warnings) {}
