package org.nonos.mesh.ctl.command.proof;

import java.util.Comparator;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.CapsuleIds;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TerminalPage;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the proof receipts that this node holds, all of them verified. */
@Command(
        name = "receipts",
        mixinStandardHelpOptions = true,
        description = "Lists the proof receipts that this node holds, all of them verified.")
public final class ReceiptsCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Option(names = "--capsule", paramLabel = "ID", description = "List only the receipts about this capsule.")
    @Nullable
    String capsule;

    @Option(names = "--all", description = "List all receipts. Without this, a terminal shows one page of 50.")
    boolean all;

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            PagedList<ReceiptJson> list = capsule == null
                    ? ReceiptApi.list()
                    : ReceiptApi.list().where("capsule", CapsuleIds.resolve(client, capsule));
            Table receipts = new Table("RECEIPT", "KIND", "CAPSULE", "PROVER", "CYCLE", "EXPIRES");
            NodeNames names = new NodeNames(client);
            if (all || !node.isReadByPerson()) {
                node.showAll(System.out, client, list, receipts, it -> row(it, names));
            } else {
                TerminalPage.sortAndPrint(
                        System.out,
                        client.list(list),
                        Comparator.comparingLong(ReceiptJson::cycle).reversed(),
                        receipts,
                        it -> row(it, names),
                        "Add --all to list every receipt, or --capsule ID to list those about one capsule.");
            }
        }
        return ExitCode.OK;
    }

    private static String[] row(ReceiptJson receipt, NodeNames names) {
        return new String[] {
            Sizes.brief(receipt.receiptId()),
            receipt.kind(),
            Sizes.brief(receipt.capsuleId()),
            receipt.prover().isEmpty() ? "a ring" : names.of(receipt.prover()),
            String.valueOf(receipt.cycle()),
            String.valueOf(receipt.expiresCycle())
        };
    }
}
