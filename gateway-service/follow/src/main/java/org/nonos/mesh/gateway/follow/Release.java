package org.nonos.mesh.gateway.follow;

import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A capsule that a label has named.
 *
 * @param zone the hash of the zone that has the label
 * @param revision the newest revision of that zone in which the label was seen to name the capsule
 */
public record Release(Bytes32 zone, long revision, Bytes32 capsule, Details details) {

    /**
     * What the node learns from the capsule itself. All texts are empty before that.
     *
     * @param series the publisher and the capsule's name, which later versions are expected to share
     * @param kind the kind of a served capsule; it is empty for a seed
     */
    public record Details(String series, String version, String kind) {
        static final Details UNKNOWN = new Details("", "", "");
    }

    boolean isSame(Release other) {
        return zone.equals(other.zone) && capsule.equals(other.capsule);
    }

    Release at(long laterRevision) {
        return new Release(zone, laterRevision, capsule, details);
    }

    Release with(Details learned) {
        return new Release(zone, revision, capsule, learned);
    }
}
