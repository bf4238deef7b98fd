package org.nonos.mesh.admin.zone;

/**
 * The result of cancelling a share.
 *
 * @param undone whether the zone is as before on this node
 * @param exposed whether readers may have seen the files
 * @param confirmed whether the mirrors know of the cancellation, if they need to
 */
public record CancellationJson(boolean undone, boolean exposed, boolean confirmed) {}
