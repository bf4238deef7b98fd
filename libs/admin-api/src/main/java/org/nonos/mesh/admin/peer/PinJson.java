package org.nonos.mesh.admin.peer;

/**
 * The post-quantum key that a node must prove.
 *
 * @param source inbound, outbound or invitation
 * @param refusedLinks since the start
 */
public record PinJson(String onionAddress, String keyHash, String source, long refusedLinks) {}
