package org.nonos.mesh.routing;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.ZoneRoles;
import org.nonos.mesh.routing.topology.Roll;

/**
 * This node's own line on the roll: signed once a peer has dialled the node within a day, for as long as the node has been
 * up, and anew when three quarters of that are over or when what it says has changed. In a larger mesh only who has been up
 * for an hour signs its first, so that most lines are of nodes that are still there.
 */
final class RollLinePublisher {

    private static final long MINUTE_MILLIS = 60_000;
    private static final long REACHED_MILLIS = 86_400_000;
    /** After a line that was not signed, or that the roll has no place for. */
    private static final long SIGNER_MILLIS = 30_000;
    /** A later line is news to nobody before. */
    private static final long APART_MINUTES = 10;

    private static final int MANY_LINES = 256;
    private static final long LEAST_UP_MILLIS = 3_600_000;

    private final NodeId self;
    private final Roll roll;
    private @Nullable Endpoint reachedAt;
    private @Nullable Endpoint dialledBackAt;
    private long dialledBackUntilMillis;
    private List<Endpoint> told = List.of();
    /** A day after the last link that a peer opened has ended. */
    private long reachedUntilMillis;

    private RollLine.@Nullable OnionKeysHash onionKeys;
    private boolean relays = true;
    private int lowestFare;
    private final OwnSpeed speed = new OwnSpeed();
    private ZoneRoles zoneRoles = ZoneRoles.NONE;
    private long beganAtMillis = Long.MIN_VALUE;
    private long signingSinceMillis = Long.MIN_VALUE;

    RollLinePublisher(NodeId self, Roll roll) {
        this.self = self;
        this.roll = roll;
    }

    /**
     * Peers have dialled this node.
     *
     * @param endpoints where, those that most have named first
     * @param mayRelay what the operator has decided
     * @return whether that is news
     */
    boolean reached(List<Endpoint> endpoints, boolean mayRelay, long steadyMillis) {
        if (endpoints.equals(told) && relays == mayRelay) {
            return false;
        }
        told = endpoints;
        relays = mayRelay;
        reachedUntilMillis = Math.min(reachedUntilMillis, steadyMillis + REACHED_MILLIS);
        endpoints.stream().filter(RollLine::isAddress).findFirst().ifPresent(endpoint -> {
            reachedAt = endpoint;
            reachedUntilMillis = Long.MAX_VALUE;
        });
        return true;
    }

    /** Enough for a line, but not to give up doors: some NATs let in only hosts that this node has dialled. */
    void dialledBack(Endpoint endpoint, long untilMillis) {
        dialledBackAt = endpoint;
        dialledBackUntilMillis = untilMillis;
    }

    /** @param publicKey both halves */
    void onionKeys(byte[] publicKey) {
        onionKeys = RollLine.hashOf(publicKey);
    }

    void probed(RoutingInput.LinkProbed probe) {
        speed.reported(probe);
    }

    void lowestFare(int fare) {
        lowestFare = fare;
    }

    void zoneRoles(ZoneRoles roles) {
        zoneRoles = roles;
    }

    void tick(Clocks clocks, Effects<RoutingEffect> out) {
        long steadyMillis = clocks.steadyMillis();
        beganAtMillis = beganAtMillis == Long.MIN_VALUE ? steadyMillis : beganAtMillis;
        Endpoint endpoint =
                isReached(steadyMillis) ? reachedAt : steadyMillis < dialledBackUntilMillis ? dialledBackAt : null;
        RollLine.OnionKeysHash keys = onionKeys;
        boolean signing = signingSinceMillis != Long.MIN_VALUE && steadyMillis - signingSinceMillis < SIGNER_MILLIS;
        long upMillis = steadyMillis - beganAtMillis;
        // The first lines of a mesh that grows fast would else end together, and all doors with them.
        boolean tooYoung =
                roll.presumedSize() >= MANY_LINES && upMillis < LEAST_UP_MILLIS && signingSinceMillis == Long.MIN_VALUE;
        if (endpoint == null || keys == null || signing || tooYoung) {
            return;
        }
        long minute = Math.clamp(clocks.wallMillis() / MINUTE_MILLIS, 0, 0xffff_ffffL);
        int holds = Math.clamp(upMillis / MINUTE_MILLIS, RollLine.LEAST_MINUTES, RollLine.MOST_MINUTES);
        RollLine.Claim claim = new RollLine.Claim(minute, holds, relays, speed.speedClass(), keys, endpoint);
        if (isDue(claim)) {
            signingSinceMillis = steadyMillis;
            out.add(new RoutingEffect.SignRollLine(claim, lowestFare, zoneRoles));
        }
    }

    private boolean isDue(RollLine.Claim claim) {
        Optional<RollLine> last = roll.find(self);
        if (last.isEmpty()) {
            return true;
        }
        RollLine line = last.get();
        long age = claim.issuedMinute() - line.issuedMinute();
        boolean same = line.endpoint().equals(claim.endpoint())
                && line.onionKeys().equals(claim.onionKeys())
                && line.relays() == claim.relays()
                && line.lowestFare() == lowestFare
                && line.zoneRoles().equals(zoneRoles);
        return age >= APART_MINUTES && (!same || 4 * age >= 3L * line.holdsMinutes());
    }

    boolean isReached(long steadyMillis) {
        return reachedAt != null && steadyMillis < reachedUntilMillis;
    }
}
