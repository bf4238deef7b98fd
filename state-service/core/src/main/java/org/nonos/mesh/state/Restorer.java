package org.nonos.mesh.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Outcome;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.catalogue.WriteBuffer;
import org.nonos.mesh.state.fetch.Transfers;
import org.nonos.mesh.state.intake.FoundContent;
import org.nonos.mesh.state.offer.ReceiptOutbox;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.time.AnchorChain;

/** Gives the parts of the core back what the store holds of them. */
final class Restorer {

    private final WriteBuffer rows;
    private final Catalogue catalogue;
    private final AnchorChain cycles;
    private final ReceiptChecker checker;
    private final Transfers transfers;
    private final FoundContent foundContent;
    private final ReceiptOutbox outbox;

    /** Of what has given way to others, because fewer records are kept than before. */
    private final List<Write> deletions = new ArrayList<>();

    Restorer(
            WriteBuffer rows,
            Catalogue catalogue,
            AnchorChain cycles,
            ReceiptChecker checker,
            Transfers transfers,
            FoundContent foundContent,
            ReceiptOutbox outbox) {
        this.rows = rows;
        this.outbox = outbox;
        this.catalogue = catalogue;
        this.cycles = cycles;
        this.checker = checker;
        this.transfers = transfers;
        this.foundContent = foundContent;
    }

    /** As {@link StateCore#restore} says. */
    String restore(String table, byte[] key, byte[] value) {
        List<Write> writes = new ArrayList<>();
        String reason = restore(table, key, value, writes);
        if (Tables.UNINDEXED.contains(table)) {
            rows.delete(table, key);
        }
        // A manifest that is evicted now may move to the private table.
        writes.stream()
                .filter(write -> write.value() == null || !write.table().equals(table))
                .forEach(deletions::add);
        return reason;
    }

    /** The writes that evictions during the restore need; empties the list. */
    List<Write> takeDeletions() {
        List<Write> taken = List.copyOf(deletions);
        deletions.clear();
        return taken;
    }

    private String restore(String table, byte[] key, byte[] value, List<Write> writes) {
        return switch (table) {
            case Tables.MANIFEST -> taken(Tables.readManifest(value), stored -> catalogue.add(stored, 0, writes));
            case Tables.RECEIPT ->
                taken(checker.reread(value), receipt -> catalogue.receipts().add(receipt, cycles.current()));
            case Tables.PRIVATE_MANIFEST ->
                taken(Tables.readManifest(value), stored -> {
                    catalogue.privateRecords().add(stored, writes);
                    return Outcome.NEW;
                });
            case Tables.PRIVATE_RECEIPT ->
                taken(checker.reread(value), receipt -> {
                    catalogue.privateRecords().add(receipt, writes);
                    return Outcome.NEW;
                });
            case Tables.OUTBOX ->
                taken(checker.reread(value), receipt -> {
                    outbox.restore(receipt);
                    return Outcome.NEW;
                });
            case Tables.RING_USE -> catalogue.rings().restore(key, value) ? "" : "bad-ring-use";
            case Tables.HOLDER ->
                taken(Holder.decode(value), holder -> catalogue.offer(holder, cycles.current(), writes));
            case Tables.HELD ->
                taken(Tables.readHeld(value), until -> {
                    catalogue.hold(Bytes32.of(key), until, writes);
                    return Outcome.NEW;
                });
            case Tables.RUNNING, Tables.PUBLIC_RUNNING ->
                taken(
                        Tables.readRunning(table, Bytes32.of(key), value),
                        running -> catalogue.running().add(running, writes) ? Outcome.NEW : Outcome.GIVES_WAY);
            case Tables.RUNNING_LEASE ->
                taken(
                        Tables.readLease(value),
                        until -> catalogue.running().restoreLease(Bytes32.of(key), until) ? Outcome.NEW : Outcome.OVER);
            case Tables.CYCLE ->
                taken(Tables.readAnchor(value), closed -> {
                    cycles.restore(closed);
                    return Outcome.NEW;
                });
            case Tables.TRANSFER ->
                taken(Tables.readTransfer(key, value), info -> {
                    transfers.restore(info);
                    return Outcome.NEW;
                });
            case Tables.LOST -> {
                foundContent.restoreLoss();
                yield "";
            }
            case Tables.MARK -> {
                if (key.length != Bytes32.LENGTH || value.length != 1) {
                    yield "bad-mark";
                }
                catalogue.marks().restore(Bytes32.of(key), value[0]);
                yield "";
            }
            case Tables.UNBOUND_PUBLISHER ->
                catalogue.proofs().unboundPublishers().restore(key) ? "" : "bad-publisher";
            case Tables.ACCESS -> catalogue.access().restore(key, value) ? "" : "bad-access";
            case Tables.CLAIM -> catalogue.claims().restore(key, value) ? "" : "bad-claim";
            case Tables.CACHE -> catalogue.cache().restore(key, value) ? "" : "bad-cache-entry";
            case Tables.DENIED ->
                key.length == Bytes32.LENGTH && catalogue.denied().add(Set.of(Bytes32.of(key)), writes)
                        ? ""
                        : "bad-denial";
            default -> "unknown-table";
        };
    }

    private static <T> String taken(Decoded<T> decoded, Function<T, Outcome> add) {
        return switch (decoded) {
            case Decoded.Ok<T>(T value) -> {
                Outcome ignored = add.apply(value);
                yield "";
            }
            case Decoded.Refused<T>(String code, String ignored) -> code;
        };
    }
}
