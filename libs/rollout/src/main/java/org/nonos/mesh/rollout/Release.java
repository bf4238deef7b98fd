package org.nonos.mesh.rollout;

import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * A capsule that a label has named.
 *
 * @param zone the hash of the zone that has the label
 * @param version the newest version of that zone in which the label was seen to name the capsule
 */
public record Release(Bytes32 zone, ZoneVersion version, Bytes32 capsule, Details details) {
    /**
     * What the follower learns from the capsule itself. All texts are empty before that.
     *
     * @param series the publisher and the capsule's name, which later releases are expected to share
     * @param version the publisher's own text
     * @param kind says how the host uses the capsule, and means nothing to the core
     * @param approvalExpiresAtMillis is 0 unless approvals are required; it is not stored, because each judgement sets it
     */
    public record Details(String series, String version, String kind, long approvalExpiresAtMillis) {
        public static final Details UNKNOWN = new Details("", "", "");

        /** Describes a release that needs no approvals. */
        public Details(String series, String version, String kind) {
            this(series, version, kind, 0);
        }

        public Details approvedUntil(long expiresAtMillis) {
            return new Details(series, version, kind, expiresAtMillis);
        }

        /** Returns the series of the capsules that one publisher has given one name. */
        public static String series(String publisher, String name) {
            return publisher + "/" + name;
        }

        /** Returns the capsule's name. */
        public String name() {
            return series.substring(series.indexOf('/') + 1);
        }
    }

    public boolean isSame(Release other) {
        return zone.equals(other.zone) && capsule.equals(other.capsule);
    }

    Release at(ZoneVersion later) {
        return new Release(zone, later, capsule, details);
    }

    Release with(Details learned) {
        return new Release(zone, version, capsule, learned);
    }
}
