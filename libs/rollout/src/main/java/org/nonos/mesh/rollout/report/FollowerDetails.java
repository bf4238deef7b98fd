package org.nonos.mesh.rollout.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Holds the part of a {@link FollowerReport} that release 0.5.0 neither writes nor reads. Ids are shortened to 32 bits by {@link #brief},
 * and 0 stands for none.
 *
 * @param lasting whether the follower keeps running, and therefore answers requests for a fresh report
 * @param replica whether the follower may be removed at any time, so that its silence holds no rollout up
 * @param installation differs between a data folder and its copies
 * @param refused is the last capsule that the follower has refused, even if the label has moved on
 * @param claim is not 0 while a rolling follower has the turn or asks for it, and changes about once a minute
 * @param answered holds the latest requests for a fresh report that this report answers
 * @param approvals is present if the follower requires approvals
 */
public record FollowerDetails(
        boolean lasting,
        boolean replica,
        long installation,
        long refused,
        int claim,
        List<Long> answered,
        Optional<Approvals> approvals) {

    public static final FollowerDetails NONE = new FollowerDetails(false, false, 0, 0, 0, List.of(), Optional.empty());

    /** This many waits can ask a follower at the same moment. A wait that is displaced asks again. */
    public static final int MAX_ANSWERED = 4;

    private static final int FIXED_BYTES = 23;
    private static final int LASTING = 1;
    private static final int REPLICA = 2;
    private static final int REQUIRES_APPROVALS = 4;
    private static final int REFUSES_COMPANION = 8;

    /**
     * Says which approvals a follower has verified.
     *
     * @param companion is the capsule with the newest approvals that it has accepted or refused
     * @param policy is the newest policy that it has accepted
     * @param expiresAtSeconds is when the newest approvals that it has accepted expire
     */
    public record Approvals(long companion, boolean companionRefused, long policy, long expiresAtSeconds) {

        private static final Approvals ABSENT = new Approvals(0, false, 0, 0);

        public Approvals {
            expiresAtSeconds = Math.clamp(expiresAtSeconds, 0, 0xffff_ffffL);
        }
    }

    public FollowerDetails {
        answered = List.copyOf(answered.subList(Math.max(0, answered.size() - MAX_ANSWERED), answered.size()));
    }

    /** Returns the first 32 bits of an id. */
    public static long brief(Bytes32 id) {
        return id.start() >>> Integer.SIZE;
    }

    public FollowerDetails at(long otherInstallation) {
        return new FollowerDetails(lasting, replica, otherInstallation, refused, claim, answered, approvals);
    }

    void write(ByteWriter out) {
        Approvals verified = approvals.orElse(Approvals.ABSENT);
        out.u8((lasting ? LASTING : 0)
                | (replica ? REPLICA : 0)
                | (approvals.isPresent() ? REQUIRES_APPROVALS : 0)
                | (verified.companionRefused() ? REFUSES_COMPANION : 0));
        out.u32(installation).u32(refused).u8(claim);
        out.u32(verified.companion()).u32(verified.policy()).u32(verified.expiresAtSeconds());
        out.u8(answered.size());
        answered.forEach(out::u32);
    }

    /** Release 0.5.0 has written only zeros here, and too few of them after a long reason. */
    static FollowerDetails read(ByteReader in) {
        if (in.remaining() < FIXED_BYTES) {
            return NONE;
        }
        int flags = in.u8();
        long installation = in.u32();
        long refused = in.u32();
        int claim = in.u8();
        Approvals verified = new Approvals(in.u32(), (flags & REFUSES_COMPANION) != 0, in.u32(), in.u32());
        return new FollowerDetails(
                (flags & LASTING) != 0,
                (flags & REPLICA) != 0,
                installation,
                refused,
                claim,
                Stream.generate(in::u32).limit(Math.min(in.u8(), MAX_ANSWERED)).toList(),
                Optional.of(verified).filter(_ -> (flags & REQUIRES_APPROVALS) != 0));
    }
}
