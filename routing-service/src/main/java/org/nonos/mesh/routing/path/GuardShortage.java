package org.nonos.mesh.routing.path;

import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.routing.topology.Nodes;

/**
 * What a node does while it has links but hardly a guard among them, as when part-time machines are off or the mesh is
 * split. It dials all its guards again, and where that does not help it draws others, one at a time.
 */
public final class GuardShortage {

    /** With fewer there is no path to the guard itself. */
    private static final int LEAST_USABLE = 2;

    /** What a guard is given to answer a dial. */
    static final long ANSWER_MILLIS = 6_000;

    private static final long DIAL_AGAIN_MILLIS = 60_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Guards guards;
    private final Nodes nodes;

    private long dialAtMillis = Long.MIN_VALUE;
    private long dueAtMillis = NEVER;

    public GuardShortage(Guards guards, Nodes nodes) {
        this.guards = guards;
        this.nodes = nodes;
    }

    /** @param guardsOnly whether no other node may be a first hop */
    public void tick(boolean guardsOnly, Clocks clocks) {
        long steadyMillis = clocks.steadyMillis();
        // Without any link it is this node that is away.
        if (!guardsOnly || nodes.linked().isEmpty() || guards.usable(clocks.wallMillis()) >= LEAST_USABLE) {
            dueAtMillis = NEVER;
        } else if (dueAtMillis == NEVER || steadyMillis >= dialAtMillis) {
            guards.retryUnlinked();
            dialAtMillis = steadyMillis + DIAL_AGAIN_MILLIS;
            dueAtMillis = steadyMillis + ANSWER_MILLIS;
        } else if (steadyMillis >= dueAtMillis) {
            dueAtMillis = guards.drawInShortage(clocks.believedMillis()) ? steadyMillis + ANSWER_MILLIS : dialAtMillis;
        }
    }

    /** On the steady clock. */
    public long dueAtMillis() {
        return dueAtMillis;
    }
}
