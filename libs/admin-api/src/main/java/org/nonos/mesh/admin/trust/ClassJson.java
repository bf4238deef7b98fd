package org.nonos.mesh.admin.trust;

/** The beta distribution for one class of evidence. */
public record ClassJson(String evidenceClass, double alpha, double beta, double mean, double lowerBound) {}
