package org.nonos.mesh.approval;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.bls.G1Point;
import org.nonos.mesh.proof.triptych.Ring;
import org.nonos.mesh.proof.triptych.RingSignatures;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Says how many of which keys must agree.
 *
 * @param previous is the id of the policy that this one replaces, or zero for the first
 * @param members holds the public keys in ascending order
 */
public record Policy(Bytes32 previous, int threshold, List<PublicBytes> members) {

    public static final int MAX_MEMBERS = 64;

    /** This is the length of a signature in the largest ring. */
    private static final int MAX_SIGNATURE_BYTES = 960;

    private static final Comparator<PublicBytes> ASCENDING =
            Comparator.comparing(PublicBytes::toArray, Arrays::compareUnsigned);

    public Policy {
        members = List.copyOf(members);
    }

    static Policy of(Bytes32 previous, int threshold, List<PublicBytes> keys) {
        Policy policy =
                new Policy(previous, threshold, keys.stream().sorted(ASCENDING).toList());
        policy.problem().ifPresent(it -> {
            throw new ApprovalRefusal(it);
        });
        Ring _ = policy.ring();
        return policy;
    }

    private Optional<String> problem() {
        if (members.size() < Ring.MIN_KEYS || members.size() > MAX_MEMBERS) {
            return Optional.of("a policy needs " + Ring.MIN_KEYS + " to " + MAX_MEMBERS + " keys, but this one has "
                    + members.size());
        }
        if (threshold < 1 || threshold > members.size()) {
            return Optional.of("the threshold must be between 1 and the number of keys, which is " + members.size());
        }
        return members.equals(members.stream().distinct().sorted(ASCENDING).toList())
                ? Optional.empty()
                : Optional.of("a key is repeated or out of order");
    }

    /** The id covers all earlier policies too. */
    public Bytes32 id() {
        ByteWriter out = new ByteWriter().bytes32(previous);
        write(out);
        return Hashes.domain("approval-policy", out.toArray());
    }

    /** Returns the name that followers require. */
    public String name() {
        return new PolicyName(id()).toString();
    }

    public boolean includes(ApproverKey key) {
        return members.contains(key.publicKey());
    }

    PublicBytes sign(Bytes32 message, ApproverKey key, RandomGenerator random) {
        ApprovalRefusal.require(
                includes(key), "this key is not a member of " + name() + "; mesh approval show lists the members");
        return new RingSignatures(ring(), message).sign(key.prover(), random);
    }

    /**
     * Returns exactly as many signatures as the threshold, in the order of their tags. The result shows neither the order in which they
     * arrived nor how many more members have signed.
     *
     * @param who names one member in a refusal
     * @throws ApprovalRefusal if a signature is invalid, or too few members have signed
     */
    List<PublicBytes> quorum(Bytes32 message, List<PublicBytes> signatures, String who) {
        RingSignatures verifier = new RingSignatures(ring(), message);
        Map<PublicBytes, PublicBytes> byTag = new TreeMap<>(ASCENDING);
        for (PublicBytes signature : signatures) {
            byTag.put(
                    verifier.verify(signature)
                            .orElseThrow(
                                    () -> new ApprovalRefusal("a signature is not that of one of the " + who + "s")),
                    signature);
        }
        ApprovalRefusal.require(
                byTag.size() >= threshold,
                threshold + " of the " + Plurals.count(members.size(), who) + " must approve, but " + byTag.size()
                        + " did" + (byTag.size() < signatures.size() ? "; a member who signs twice counts once" : ""));
        return byTag.values().stream().limit(threshold).toList();
    }

    private Ring ring() {
        return ApprovalRefusal.valueOf(Ring.of(ApproverKey.NO_REALM, members), "a key of the policy");
    }

    void write(ByteWriter out) {
        Lists.write(out.u8(threshold), members, it -> out.bytes(it.toArray()));
    }

    static Policy read(ByteReader in, Bytes32 previous) {
        Policy policy = new Policy(
                previous, in.u8(), Lists.read(in, MAX_MEMBERS, () -> PublicBytes.of(in.bytes(G1Point.ENCODED_BYTES))));
        policy.problem().ifPresent(it -> in.fail("bad-policy", it));
        return policy;
    }

    static void writeSignatures(ByteWriter out, List<PublicBytes> signatures) {
        Lists.write(out, signatures, it -> out.var(it.toArray()));
    }

    static List<PublicBytes> readSignatures(ByteReader in) {
        return Lists.read(in, MAX_MEMBERS, () -> readSignature(in));
    }

    static PublicBytes readSignature(ByteReader in) {
        return PublicBytes.of(in.var(MAX_SIGNATURE_BYTES));
    }
}
