package org.nonos.mesh.admin.trust;

import java.util.List;

/**
 * A ring of proof keys.
 *
 * @param root 64 hexadecimal digits
 * @param members how many
 * @param cold not yet backed by trust
 * @param chosen this node proves with it
 * @param threshold the members' score in the proposer's view; 0 when cold
 * @param proposers onion addresses
 */
public record RingJson(
        String root, long epoch, int members, boolean cold, boolean chosen, double threshold, List<String> proposers) {}
