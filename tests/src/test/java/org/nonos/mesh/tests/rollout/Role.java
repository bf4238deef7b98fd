package org.nonos.mesh.tests.rollout;

/** The kinds of followers. The tally counts each one's switches. */
enum Role {
    /** A command has started this hidden site with the default options, and later commands change them. */
    SITE,
    /** The node's settings declare this hidden site, with a requirement and a delay that is longer than the time between releases. */
    DECLARED_SITE,
    /** This seed has no delay, and new followers depend on it while the publisher is away. */
    SEED,
    /** {@code mesh follow --exec} writes this folder. */
    FOLDER,
    /** This hidden site starts on a new node, and ends after its first switch. */
    NEWCOMER
}
