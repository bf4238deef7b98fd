package org.nonos.mesh.rollout.writer;

/** Our own command sends these messages to its node. They all take one route, which is no part of the public API. */
public sealed interface WriterMessage permits WriterRequest, JobNotice {}
