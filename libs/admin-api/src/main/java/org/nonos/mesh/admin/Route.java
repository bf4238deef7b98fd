package org.nonos.mesh.admin;

import java.util.List;

/**
 * An endpoint's signature.
 *
 * @param path below {@code /api/v1/}, with variables in braces
 * @param takes a record, {@link Content} for bytes, or {@link NoContent}
 * @param answers the answer's type; for a {@link Page} or {@link EventStream}, followed by that of its items
 */
public record Route(String method, String path, Class<?> takes, List<Class<?>> answers) {}
