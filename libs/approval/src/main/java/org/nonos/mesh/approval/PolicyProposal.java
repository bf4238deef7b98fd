package org.nonos.mesh.approval;

import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** Proposes the next policy of a chain. It takes effect when the thresholds of both the old and the new members consent. */
public record PolicyProposal(PolicyChain chain, Policy next) {

    /** The two sides sign different messages, so nobody can tell whether one member has signed for both. */
    public enum Side {
        OLD,
        NEW;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        private Policy policy(Policy before, Policy after) {
            return this == OLD ? before : after;
        }

        private Bytes32 message(Policy after) {
            return Hashes.domain("approval-change-" + word(), after.id().toArray());
        }

        List<PublicBytes> quorum(Policy before, Policy after, List<PublicBytes> signatures) {
            return policy(before, after).quorum(message(after), signatures, word() + " member");
        }
    }

    /** Holds one signature for one side. A file with both would show that its author belongs to both groups. */
    public record Consent(Bytes32 policy, Side side, PublicBytes signature) {

        public byte[] encode() {
            return new ByteWriter()
                    .bytes32(policy)
                    .u8(side == Side.NEW ? 1 : 0)
                    .var(signature.toArray())
                    .toArray();
        }

        public static Decoded<Consent> decode(byte[] bytes) {
            ByteReader in = new ByteReader(bytes);
            Consent consent = new Consent(in.bytes32(), in.flag() ? Side.NEW : Side.OLD, Policy.readSignature(in));
            return in.finish(() -> consent);
        }
    }

    /** @throws ApprovalRefusal if the keys or the threshold cannot make a policy */
    public static PolicyProposal of(PolicyChain chain, int threshold, List<PublicBytes> keys) {
        return new PolicyProposal(chain, Policy.of(chain.newest().id(), threshold, keys));
    }

    /** Returns a consent for each side to which the key belongs, and refuses a key that belongs to neither. */
    public List<Consent> sign(ApproverKey key, RandomGenerator random) {
        ApprovalRefusal.require(
                chain.newest().includes(key) || next.includes(key), "this key is neither an old nor a new member");
        return Stream.of(Side.values())
                .filter(side -> side.policy(chain.newest(), next).includes(key))
                .map(side -> new Consent(
                        next.id(), side, side.policy(chain.newest(), next).sign(side.message(next), key, random)))
                .toList();
    }

    /** @throws ApprovalRefusal unless both sides have reached their thresholds */
    public PolicyChain complete(List<Consent> consents) {
        ApprovalRefusal.require(
                consents.stream().allMatch(it -> it.policy().equals(next.id())), "a consent is for another proposal");
        PolicyChain.Change change =
                new PolicyChain.Change(next, quorum(Side.OLD, consents), quorum(Side.NEW, consents));
        PolicyChain longer = new PolicyChain(chain.first(), Lists.plus(chain.changes(), change));
        ApprovalRefusal.require(
                PolicyChain.decode(longer.encode()).isOk(),
                "the policy has no room for another change; make a new one without --previous, and give its name to the servers");
        return longer;
    }

    private List<PublicBytes> quorum(Side side, List<Consent> consents) {
        return side.quorum(
                chain.newest(),
                next,
                consents.stream()
                        .filter(it -> it.side() == side)
                        .map(Consent::signature)
                        .toList());
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter().bytes(chain.encode());
        next.write(out);
        return out.toArray();
    }

    public static Decoded<PolicyProposal> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        PolicyChain chain = PolicyChain.read(in);
        Policy next = Policy.read(in, chain.newest().id());
        return in.finish(() -> new PolicyProposal(chain, next));
    }
}
