package org.nonos.mesh.platform.login;

import java.nio.file.Path;

/** What the service runs: {@code launcher up --data=data}, with this JAVA_HOME. All paths are absolute. */
public record Launch(Path launcher, Path data, Path javaHome) {}
