package org.nonos.mesh.admin.run;

import java.util.List;

/**
 * What kind of program a capsule is, and what it asks for.
 *
 * @param kind program, web or site
 * @param asks clock, random, and unconfined if this system has no sandbox for it
 */
public record RunnableJson(String kind, List<String> asks, int memoryMib) {}
