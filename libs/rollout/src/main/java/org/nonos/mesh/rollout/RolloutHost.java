package org.nonos.mesh.rollout;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Does the work of one follow: the gateway implements it for labels, and {@code mesh follow} for the steps that write a folder. Calls may block, and
 * fail with a {@link RolloutFailure}.
 */
public interface RolloutHost {
    /** Reads the label with a full lookup. */
    Sighting lookUp();

    /** Writes the state durably. */
    void store(RolloutState state);

    /** Tells the node which capsules the follow needs. */
    void keep(RolloutEffect.Keep copies);

    /**
     * Checks the running release against today's terms, and fetches no content.
     *
     * @return nothing if the release is incomplete here
     */
    Optional<Release.Details> judge(Release release);

    /** Fails if a release that has waited for its delay is to be skipped, because it has failed on another server. */
    default void requireUnrefused(Release release) {}

    /** Returns the proof cycle in which a release's capsule was published. */
    long inspect(Release release);

    /**
     * Fetches a release, checks it against today's terms, and tries it where no user sees it.
     *
     * @param wanted turns false when the work is to be given up
     */
    Release.Details prepare(Release release, BooleanSupplier wanted);

    /**
     * Returns whether a prepared release may now replace one that is in use. This call must not block. After a refusal, the core asks again at
     * each recheck.
     */
    default boolean maySwitchTo(Release release) {
        return true;
    }

    /** Puts a prepared release in the place of the running one. */
    void switchTo(Release release, long sinceMillis);

    /** Puts an approved release to use, unless it is in use already. This follows each switch and each successful judgement. */
    void activate(Release release, long sinceMillis);

    /** Stops serving the running release. This call must not fail. */
    void withdraw();

    /** Writes one line to the log. This call must not fail. */
    void log(RolloutEffect.Event event);
}
