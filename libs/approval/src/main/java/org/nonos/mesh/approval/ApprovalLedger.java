package org.nonos.mesh.approval;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.Label;

/**
 * Holds all that one follow must never forget about approvals. It has a {@link Lineage} for each label and policy that the follow has
 * required, so a return to an earlier requirement does not reopen old releases. It is immutable.
 */
public final class ApprovalLedger {

    public static final ApprovalLedger EMPTY = new ApprovalLedger(List.of());

    private static final int FORMAT = 1;

    /** The ledger gains a lineage only when the operator changes the follow. Above this limit, the least recently used lineage is evicted. */
    private static final int MAX_LINEAGES = 16;

    private final List<Lineage> lineages;

    private ApprovalLedger(List<Lineage> lineages) {
        this.lineages = lineages;
    }

    Optional<Lineage> find(Bytes32 zone, Label label, Predicate<List<Bytes32>> policies) {
        return lineages.stream()
                .filter(it -> it.isAbout(zone, label) && policies.test(it.policies()))
                .findFirst();
    }

    ApprovalLedger replacing(Optional<Lineage> before, Lineage after) {
        return new ApprovalLedger(Stream.concat(
                        Stream.of(after), lineages.stream().filter(it -> !before.equals(Optional.of(it))))
                .limit(MAX_LINEAGES)
                .toList());
    }

    /**
     * Returns the ledger to store before a switch that needs no approvals, unless it stays the same. That switch may go back to a release
     * that was accepted once, which must not count as approved when the requirement returns.
     */
    public Optional<ApprovalLedger> beforeUncheckedSwitch() {
        List<Lineage> cleared = lineages.stream()
                .map(it -> new Lineage(it.policies(), it.entries(), List.of()))
                .toList();
        return cleared.equals(lineages) ? Optional.empty() : Optional.of(new ApprovalLedger(cleared));
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter().u8(FORMAT);
        Lists.write(out, lineages, it -> it.write(out));
        return out.toArray();
    }

    public static Decoded<ApprovalLedger> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        if (in.u8() != FORMAT) {
            in.fail("unknown-format", "a later release has written it");
        }
        List<Lineage> lineages = Lists.read(in, MAX_LINEAGES, () -> Lineage.read(in));
        return in.finish(() -> new ApprovalLedger(lineages));
    }
}
