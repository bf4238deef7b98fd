package org.nonos.mesh.admin.node;

/** A health diagnostic of a layer. */
public record FindingJson(String code, String severity, String sentence, String remedy) {}
