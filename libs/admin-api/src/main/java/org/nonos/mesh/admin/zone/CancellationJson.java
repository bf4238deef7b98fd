package org.nonos.mesh.admin.zone;

/**
 * The result of cancelling a share.
 *
 * @param undone whether the share was cancelled before its commit point, so that nothing has changed
 * @param exposed whether readers may get the files; this is the case if the cancellation came too late
 * @param confirmed whether the mirrors were asked in time to drop or to store the version, and the zone has no warning
 */
public record CancellationJson(boolean undone, boolean exposed, boolean confirmed) {}
