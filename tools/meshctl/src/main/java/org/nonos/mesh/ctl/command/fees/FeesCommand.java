package org.nonos.mesh.ctl.command.fees;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.fee.AccountJson;
import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.admin.fee.FeeApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.FeeStatement;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** What the node has earned, spent and owes; its bills. */
@Command(
        name = "fees",
        mixinStandardHelpOptions = true,
        description = "Shows what this node has earned and spent, its balance with each peer, and its bills.")
public final class FeesCommand implements Callable<Integer> {

    private static final String BILL = "The bill's id, as shown by mesh fees.";

    @Mixin
    NodeOptions statement = new NodeOptions();

    @Override
    public Integer call() {
        return statement.askWithNames(
                FeeApi.statement(), (fees, names) -> new FeeStatement(System.out, names).print(fees));
    }

    @Command(
            name = "bill",
            mixinStandardHelpOptions = true,
            description = "Bills a connected peer for the largest round sum that it owes.")
    int bill(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PEER", description = "The peer's onion address, or what mesh fees shows for it.")
                    String peer) {
        try (NodeClient client = node.connect()) {
            NodeNames names = new NodeNames(client);
            node.show(
                    System.out,
                    client.exchange(FeeApi.bill(address(client, names.address(peer)))),
                    it -> printBill(it, names));
        }
        return ExitCode.OK;
    }

    @Command(
            name = "pay",
            mixinStandardHelpOptions = true,
            description = "Pays a peer's bill through the wallet program, regardless of the daily limit.")
    int pay(@Mixin NodeOptions node, @Parameters(paramLabel = "BILL", description = BILL) String bill) {
        return node.askWithNames(FeeApi.pay(id(bill)), FeesCommand::printBill);
    }

    @Command(
            name = "paid",
            mixinStandardHelpOptions = true,
            description = "Marks one of this node's bills as paid. It cannot be undone.")
    int paid(@Mixin NodeOptions node, @Parameters(paramLabel = "BILL", description = BILL) String bill) {
        return node.askWithNames(FeeApi.markPaid(id(bill)), FeesCommand::printBill);
    }

    private static void printBill(BillJson bill, NodeNames names) {
        new FeeStatement(System.out, names).printBill(bill);
    }

    private static String id(String bill) {
        String id = word(bill);
        if (!id.matches("[0-9a-f]{32}")) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "\"" + bill + "\" is not a bill's id; an id has 32 hexadecimal digits, and mesh fees lists them");
        }
        return id;
    }

    private static String address(NodeClient client, String typed) {
        if (NodeId.parse(typed).asOptional().isPresent()) {
            return typed;
        }
        String beginning = word(typed);
        List<String> fitting = client.send(FeeApi.statement()).accounts().stream()
                .map(AccountJson::peer)
                .filter(peer -> !beginning.isEmpty() && peer.startsWith(beginning))
                .toList();
        return switch (fitting.size()) {
            case 1 -> fitting.getFirst();
            case 0 ->
                throw new CtlFailure(
                        ExitCode.NOT_FOUND, "this node has no account with \"" + typed + "\"; mesh fees lists them");
            default ->
                throw new CtlFailure(
                        ExitCode.USAGE,
                        "several peers begin with \"" + typed + "\": " + String.join(", ", fitting)
                                + "; type more of the address");
        };
    }

    private static String word(String typed) {
        return TypedText.word(typed).toLowerCase(Locale.ROOT);
    }
}
