package org.nonos.mesh.admin.expose;

/** This node's client key for another node's service. */
public record ClientKeyJson(String address, String key) {}
