package org.nonos.mesh.trust.fee;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;

/** The bills of both directions, each on the disk before anything follows from it. */
final class BillTable {

    /** Beyond it the oldest that is over goes; where none is, no bill is made or taken. */
    private static final int MOST = 1_024;

    private final Map<BillId, Bill> byId = new LinkedHashMap<>();

    boolean restore(byte[] key, byte[] value) {
        Optional<Bill> bill = Bill.ofRow(key, value).asOptional();
        bill.ifPresent(it -> byId.put(it.id(), it));
        return bill.isPresent();
    }

    Optional<Bill> find(BillId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** There is one at most. */
    Optional<Bill> current(NodeId peer, boolean incoming) {
        return byId.values().stream()
                .filter(bill -> bill.peer().equals(peer) && bill.incoming() == incoming && !bill.isOver())
                .findFirst();
    }

    List<Bill> newestFirst() {
        return byId.values().stream()
                .sorted(Comparator.comparingLong(Bill::madeAtMillis).reversed())
                .toList();
    }

    boolean makeRoom(FeeStep step) {
        if (byId.size() >= MOST) {
            newestFirst().reversed().stream().filter(Bill::isOver).findFirst().ifPresent(bill -> remove(bill, step));
        }
        return byId.size() < MOST;
    }

    Bill put(Bill bill, FeeStep step) {
        byId.put(bill.id(), bill);
        step.write(bill.row());
        step.touched.add(bill.peer());
        return bill;
    }

    void remove(Bill bill, FeeStep step) {
        byId.remove(bill.id());
        step.write(Write.delete(FeeCore.BILLS, bill.id().toArray()));
    }
}
