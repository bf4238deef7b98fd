package org.nonos.mesh.approval;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Holds a group's first policy and every change since, so that a follower can catch up from any of them. Decoding verifies nothing. */
public record PolicyChain(Policy first, List<Change> changes) {

    /** Each release carries the chain. This is room for 29 changes of a group in which two of five must agree. */
    public static final int MAX_BYTES = 96 * 1024;

    static final int MAX_CHANGES = 64;

    /** Holds a policy, and the signatures with which its predecessor's members and its own have agreed to it. */
    public record Change(Policy next, List<PublicBytes> byOld, List<PublicBytes> byNew) {}

    public PolicyChain {
        changes = List.copyOf(changes);
    }

    /** @throws ApprovalRefusal if the keys or the threshold cannot make a policy */
    public static PolicyChain create(int threshold, List<PublicBytes> keys) {
        return new PolicyChain(Policy.of(Bytes32.ZERO, threshold, keys), List.of());
    }

    public Policy newest() {
        return at(changes.size());
    }

    private Policy at(int index) {
        return index == 0 ? first : changes.get(index - 1).next();
    }

    /** Returns the ids of all policies, beginning with the first. */
    public List<Bytes32> ids() {
        return IntStream.rangeClosed(0, changes.size())
                .mapToObj(i -> at(i).id())
                .toList();
    }

    /** @throws ApprovalRefusal unless both sides have agreed to every change */
    public void verify() {
        verifyAfter(0);
    }

    /** Verifies the changes that follow the trusted policy with this index. */
    void verifyAfter(int trusted) {
        for (int i = trusted; i < changes.size(); i++) {
            Change change = changes.get(i);
            PolicyProposal.Side.OLD.quorum(at(i), change.next(), change.byOld());
            PolicyProposal.Side.NEW.quorum(at(i), change.next(), change.byNew());
        }
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter();
        first.write(out);
        Lists.write(out, changes, it -> {
            it.next().write(out);
            Policy.writeSignatures(out, it.byOld());
            Policy.writeSignatures(out, it.byNew());
        });
        return out.toArray();
    }

    public static Decoded<PolicyChain> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        PolicyChain chain = read(in);
        return in.finish(() -> chain);
    }

    static PolicyChain read(ByteReader in) {
        int start = in.position();
        List<Policy> policies = new ArrayList<>(List.of(Policy.read(in, Bytes32.ZERO)));
        List<Change> changes = Lists.read(in, MAX_CHANGES, () -> {
            policies.add(Policy.read(in, policies.getLast().id()));
            Change change = new Change(policies.getLast(), Policy.readSignatures(in), Policy.readSignatures(in));
            if (in.position() - start > MAX_BYTES) {
                in.fail("chain-too-long", "its policies have more than " + MAX_BYTES + " bytes");
            }
            return change;
        });
        return new PolicyChain(policies.getFirst(), changes);
    }
}
