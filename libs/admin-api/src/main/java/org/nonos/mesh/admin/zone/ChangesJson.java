package org.nonos.mesh.admin.zone;

/**
 * What a share did to the previous version, counted in files.
 *
 * @param identical nothing differs, not even a folder
 * @param contentId the {@code base} for {@link ZoneApi#update}
 */
public record ChangesJson(int added, int changed, int removed, boolean identical, String contentId) {}
