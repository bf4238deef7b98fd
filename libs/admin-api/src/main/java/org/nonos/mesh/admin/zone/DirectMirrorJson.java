package org.nonos.mesh.admin.zone;

/** A mirror that is used without relays, unless a transfer says otherwise. */
public record DirectMirrorJson(String node) {}
