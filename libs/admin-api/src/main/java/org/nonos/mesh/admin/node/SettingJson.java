package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * A setting that the node was given.
 *
 * @param value of the wallet program's address, without its path
 * @param layers those whose processes have this value. A key occurs once for each of its values
 */
public record SettingJson(String key, String value, List<String> layers) {}
