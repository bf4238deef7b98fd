package org.nonos.mesh.fuzz;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.approval.ApprovalRefusal;
import org.nonos.mesh.approval.ApprovalRequest;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.ApproverKey;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.PolicyChain;
import org.nonos.mesh.approval.PolicyProposal;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.approval.ReleaseStatement;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneAddress;

/** These targets cover the files of maintainers, the companion capsule, and a follower's ledger. */
final class ApprovalTargets {

    private static final int MAX_BYTES = 8_192;

    /** Verifying prepares a table for the ring's keys. */
    private static final Bound VERIFIED = new Bound(4 << 20, 1_024);

    private final Random random = new Random(1);
    private final ZoneAddress zone = RootKey.generate(random).address();
    private final ApproverKey key = ApproverKey.generate(random);
    private final List<PublicBytes> members =
            List.of(key.publicKey(), ApproverKey.generate(random).publicKey());
    private final PolicyChain first = PolicyChain.create(1, members);
    private final PolicyProposal proposal = PolicyProposal.of(first, 1, members);
    private final List<PolicyProposal.Consent> consents = proposal.sign(key, random);
    private final Approvals unsigned = new Approvals(
            first,
            new ReleaseStatement(
                    zone.id().hash(),
                    new Label("stable"),
                    1,
                    2,
                    new ReleaseContent(1, 4, Samples.hash(1), "shop", "1")),
            List.of());
    private final Approvals signed = unsigned.signedBy(key, random);

    private ApprovalTargets() {}

    static List<Target<?>> all() {
        ApprovalTargets targets = new ApprovalTargets();
        return Stream.concat(targets.files().stream(), targets.ofFollowers().stream())
                .toList();
    }

    private List<Target<?>> files() {
        return List.of(
                Target.<byte[]>of(
                                "approval-armor",
                                MAX_BYTES,
                                bytes -> Armor.POLICY.unwrap(Samples.text(bytes)),
                                "Armor.unwrap")
                        .holding(Oracle.settles(it -> Samples.text(Armor.POLICY.wrap(it))))
                        .seededWith(Samples.text(Armor.POLICY.wrap(first.encode()))),
                // A sealed key has 65 bytes. It is cut off, because each guess at its passphrase takes 64 MiB by
                // design.
                Target.<ApproverKey>of(
                                "approval-key",
                                64,
                                bytes -> ApproverKey.decode(Arrays.copyOf(bytes, Math.min(bytes.length, 64)), () -> ""),
                                "ApproverKey.decode")
                        .holding(Oracle.canonical(ApproverKey::encodeSecret))
                        .within(Bound.SIGNED)
                        .seededWith(key.encodeSecret()),
                Target.of("approval-policy", MAX_BYTES, PolicyChain::decode, "PolicyChain.decode")
                        .holding(Oracle.canonical(PolicyChain::encode))
                        .seededWith(proposal.complete(consents).encode()),
                Target.of("approval-proposal", MAX_BYTES, PolicyProposal::decode, "PolicyProposal.decode")
                        .holding(Oracle.canonical(PolicyProposal::encode))
                        .seededWith(proposal.encode()),
                Target.of("approval-consent", MAX_BYTES, PolicyProposal.Consent::decode, "Consent.decode")
                        .holding(Oracle.canonical(PolicyProposal.Consent::encode))
                        .seededWith(consents.getFirst().encode()),
                Target.of("approval-request", MAX_BYTES, ApprovalRequest::decode, "ApprovalRequest.decode")
                        .holding(Oracle.settles(ApprovalRequest::encode))
                        .within(Bound.TEXT)
                        .seededWith(
                                new ApprovalRequest(unsigned, "--keep-links", new TreeMap<>(Map.of("a", "a folder")))
                                        .encode()));
    }

    private List<Target<?>> ofFollowers() {
        byte[] sealed = Companion.seal(signed, zone);
        return List.of(
                Target.<Approvals>of(
                                "approval-signed",
                                MAX_BYTES,
                                bytes -> Approvals.decode(bytes).then(ApprovalTargets::verified),
                                "Approvals.decode")
                        .holding(Oracle.nothingBut(List.of(signed.encode())))
                        .within(VERIFIED)
                        .seededWith(signed.encode()),
                Target.<Approvals>of(
                                "approval-companion", MAX_BYTES, bytes -> Companion.open(bytes, zone), "Companion.open")
                        .holding(Oracle.nothingBut(List.of(sealed)))
                        .within(Bound.SIGNED)
                        .seededWith(sealed),
                Target.of("approval-ledger", MAX_BYTES, ApprovalLedger::decode, "ApprovalLedger.decode")
                        .holding(Oracle.settles(ApprovalLedger::encode))
                        .within(Bound.TEXT)
                        .seededWith(ledger()));
    }

    /** Returns a ledger with one policy and one statement. */
    private byte[] ledger() {
        byte[] statement = Arrays.copyOfRange(unsigned.encode(), first.encode().length, unsigned.encode().length - 2);
        return new ByteWriter()
                .u8(1)
                .u16(1)
                .u16(1)
                .bytes32(first.newest().id())
                .u16(1)
                .bytes(statement)
                .u8(0)
                .bytes32(Samples.hash(2))
                .u32(1)
                .u32(1)
                .u16(0)
                .toArray();
    }

    private static Decoded<Approvals> verified(Approvals approvals) {
        try {
            return Decoded.ok(Approvals.merge(List.of(approvals)));
        } catch (ApprovalRefusal e) {
            return Decoded.refused("unapproved", e.clause());
        }
    }
}
