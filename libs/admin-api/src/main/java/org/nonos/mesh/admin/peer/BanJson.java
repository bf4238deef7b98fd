package org.nonos.mesh.admin.peer;

/** A node that the operator has banned. */
public record BanJson(String onionAddress) {}
