package org.nonos.mesh.gateway.overlay;

/** Onion services fall silent after days, and nobody notices. So the node dials itself, and renews one that fails twice in a row. */
public final class SelfCheck {

    static final long EVERY_MILLIS = 1_800_000;
    static final long AGAIN_MILLIS = 60_000;

    private long dueAtMillis;
    private int failures;

    public SelfCheck(long nowMillis) {
        this.dueAtMillis = nowMillis + EVERY_MILLIS;
    }

    public boolean isDue(long nowMillis) {
        return nowMillis >= dueAtMillis;
    }

    /** @return whether the service is to be deleted and added again */
    public boolean ended(boolean reached, long nowMillis) {
        failures = reached ? 0 : failures + 1;
        dueAtMillis = nowMillis + (reached ? EVERY_MILLIS : AGAIN_MILLIS);
        return failures > 0 && failures % 2 == 0;
    }

    public boolean isFailing() {
        return failures >= 2;
    }
}
