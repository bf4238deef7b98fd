package org.nonos.mesh.admin.ceremony;

/** The current turn of a ceremony. */
public record TurnJson(int number, int phase, String participant, long lastCycle, boolean own) {}
