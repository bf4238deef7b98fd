package org.nonos.mesh.approval;

import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Holds a statement, the policies under which it is made, and members' signatures. A request has no signature, a maintainer's file has
 * one, and a companion has as many as the threshold. Decoding verifies nothing.
 */
public record Approvals(PolicyChain chain, ReleaseStatement statement, List<PublicBytes> signatures) {

    public Approvals {
        signatures = List.copyOf(signatures);
    }

    /** Every byte besides the signatures is signed, so a publisher cannot mark each maintainer's request and still combine the answers. */
    Bytes32 message() {
        return Hashes.domain("approval-release", signedPart().toArray());
    }

    private ByteWriter signedPart() {
        ByteWriter out = new ByteWriter().bytes(chain.encode());
        statement.write(out);
        return out;
    }

    /** Returns this member's approval alone, and refuses a key that the newest policy lacks. */
    public Approvals signedBy(ApproverKey key, RandomGenerator random) {
        return new Approvals(chain, statement, List.of(chain.newest().sign(message(), key, random)));
    }

    /**
     * Verifies and combines maintainers' files.
     *
     * @throws ApprovalRefusal unless they answer one request, and enough members have signed
     */
    public static Approvals merge(List<Approvals> files) {
        List<PublicBytes> all =
                files.stream().flatMap(it -> it.signatures.stream()).toList();
        ApprovalRefusal.require(
                !all.isEmpty() && all.size() <= Policy.MAX_MEMBERS,
                "1 to " + Policy.MAX_MEMBERS + " approvals are needed");
        Approvals first = files.getFirst();
        ApprovalRefusal.require(
                files.stream().map(Approvals::message).distinct().count() == 1,
                "the approvals answer different requests; all members must sign the same file, and mesh approval show says what each has signed");
        return new Approvals(first.chain, first.statement, all).verifiedAfter(0);
    }

    /** Verifies everything that follows the trusted policy with this index, and drops the signatures beyond the threshold. */
    Approvals verifiedAfter(int trusted) {
        chain.verifyAfter(trusted);
        return new Approvals(chain, statement, chain.newest().quorum(message(), signatures, "member"));
    }

    /**
     * Refuses approvals that are older than an earlier statement, or that omit its policy. A later policy begins a new order, so a change
     * of members also recovers from a statement with a wrong date.
     */
    public void requireNotBefore(Bytes32 earlierPolicy, ReleaseStatement earlier) {
        ApprovalRefusal.require(
                chain.ids().contains(earlierPolicy),
                "the approvals are under " + chain.newest().name() + ", which is neither the label's latest policy "
                        + new PolicyName(earlierPolicy) + " nor a successor of it");
        ApprovalRefusal.require(
                !chain.newest().id().equals(earlierPolicy)
                        || statement.requestedAtMillis() > earlier.requestedAtMillis()
                        || statement.equals(earlier),
                "the approvals are older than those of version \""
                        + earlier.content().version() + "\", which were requested at "
                        + ReleaseStatement.date(earlier.requestedAtMillis()) + "; going back needs a new request");
    }

    public byte[] encode() {
        ByteWriter out = signedPart();
        Policy.writeSignatures(out, signatures);
        return out.toArray();
    }

    /** Returns the text of a file, which is also the form that REST takes. */
    public String text() {
        return Armor.APPROVAL.wrap(encode());
    }

    public static Decoded<Approvals> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Approvals approvals = read(in);
        return in.finish(() -> approvals);
    }

    static Approvals read(ByteReader in) {
        return new Approvals(PolicyChain.read(in), ReleaseStatement.read(in), Policy.readSignatures(in));
    }
}
