package org.nonos.mesh.admin.peer;

/** A link in the topology. */
public record EdgeJson(String a, String b, boolean bothSigned, int rttMicros) {}
