package org.nonos.mesh.protocol.topology;

/**
 * How the radius of {@link Storers} follows their number. It falls later than it rises, so that a mesh near a threshold does
 * not go back and forth.
 *
 * @param splitAt storers at which a neighbourhood is halved; 8 at least
 */
public record RadiusRule(int splitAt) {

    public static final int LEAST_SPLIT = 8;

    /** What nodes use: as long as nobody checks lines, whoever makes them up could choose the radius. */
    public static final RadiusRule ALWAYS_ZERO = new RadiusRule(Integer.MAX_VALUE);

    public RadiusRule {
        if (splitAt < LEAST_SPLIT) {
            throw new IllegalArgumentException("a neighbourhood of " + splitAt + " is too small to be halved");
        }
    }

    /** @param radius until now; 0 for a newcomer */
    public int next(int radius, int storers) {
        int next = radius;
        while (next < Storers.MOST_RADIUS && storers >= (long) splitAt << next) {
            next++;
        }
        while (next > 0 && 8L * storers < (3L * splitAt) << next) {
            next--;
        }
        return next;
    }
}
