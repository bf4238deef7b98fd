package org.nonos.mesh.rollout;

/**
 * A task that takes time and can fail. The core has at most one under way, and {@link RolloutHost} describes each step.
 */
public record Work(Step step, Release release) implements RolloutEffect {
    /** The kinds of work. */
    public enum Step {
        JUDGE,
        INSPECT,
        PREPARE,
        LOOK_UP,
        SWITCH,
        ACTIVATE
    }

    boolean concernsRunning() {
        return step == Step.JUDGE || step == Step.ACTIVATE;
    }
}
