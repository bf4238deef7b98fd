package org.nonos.mesh.ctl.command.proof;

import java.util.concurrent.Callable;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the proof receipts that this node holds, all of them verified. */
@Command(
        name = "receipts",
        mixinStandardHelpOptions = true,
        description = "Lists the proof receipts that this node holds, all of them verified.")
public final class ReceiptsCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            Table receipts = new Table("RECEIPT", "KIND", "CAPSULE", "PROVER", "CYCLE", "EXPIRES");
            node.showAll(System.out, client, ReceiptApi.list(), receipts, ReceiptsCommand::row);
        }
        return ExitCode.OK;
    }

    private static String[] row(ReceiptJson receipt) {
        return new String[] {
            Sizes.brief(receipt.receiptId()),
            receipt.kind(),
            Sizes.brief(receipt.capsuleId()),
            prover(receipt.prover()),
            String.valueOf(receipt.cycle()),
            String.valueOf(receipt.expiresCycle())
        };
    }

    private static String prover(String address) {
        return address.isEmpty() ? "a ring" : Sizes.brief(address);
    }
}
