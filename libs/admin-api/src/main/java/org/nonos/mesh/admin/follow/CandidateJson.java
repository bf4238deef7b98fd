package org.nonos.mesh.admin.follow;

import java.util.List;

/**
 * Says how far other nodes have come with a capsule that a label is about to name.
 *
 * @param labelExists whether the label names anything yet
 * @param announced whether the label's followers have been asked to fetch the capsule
 * @param uploadedBytes how much of the capsule this node has sent to all other nodes together
 * @param offers the number of other nodes that say that they have the whole capsule
 * @param copies the addresses of those nodes that have just passed a test download
 * @param unaccepted the addresses of the nodes that offer a public release in an open mesh, but do not count because the label has not accepted them
 */
public record CandidateJson(
        boolean labelExists,
        boolean announced,
        long uploadedBytes,
        int offers,
        List<String> copies,
        List<String> unaccepted) {}
