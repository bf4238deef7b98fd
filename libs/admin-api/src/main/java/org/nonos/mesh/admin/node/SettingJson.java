package org.nonos.mesh.admin.node;

/**
 * A setting that the node was given.
 *
 * @param value of the wallet program's address, without its path
 */
public record SettingJson(String key, String value) {}
