package org.nonos.mesh.admin.peer;

import org.nonos.mesh.admin.trust.TrustJson;

/** A node in the topology. */
public record NodeJson(String onionAddress, String shortName, boolean linked, TrustJson trust, boolean self) {}
