package org.nonos.mesh.zone;

/**
 * A version of a zone, written {@code EPOCH.REVISION}.
 *
 * @param epoch of the working key, from 1; a higher epoch beats any revision
 * @param revision from 1 in each epoch
 */
public record ZoneVersion(long epoch, long revision) implements Comparable<ZoneVersion> {

    public static final ZoneVersion FIRST = new ZoneVersion(1, 1);

    static final long MAX_NUMBER = 0xffff_ffffL;

    public ZoneVersion {
        if (!isValid(epoch, revision)) {
            throw new IllegalArgumentException("epoch and revision are 1 to " + MAX_NUMBER);
        }
    }

    public static boolean isValid(long epoch, long revision) {
        return Math.min(epoch, revision) >= 1 && Math.max(epoch, revision) <= MAX_NUMBER;
    }

    @Override
    public int compareTo(ZoneVersion other) {
        return epoch != other.epoch ? Long.compare(epoch, other.epoch) : Long.compare(revision, other.revision);
    }

    @Override
    public String toString() {
        return epoch + "." + revision;
    }
}
