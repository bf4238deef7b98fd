package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.time.Instant;
import org.nonos.mesh.admin.fee.AccountJson;
import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.admin.fee.EarningsJson;
import org.nonos.mesh.admin.fee.FeesJson;
import org.nonos.mesh.admin.fee.PriceJson;

/** What {@code GET /fees} answers, for a terminal. */
public record FeeStatement(PrintStream out, NodeNames names) {

    public void print(FeesJson fees) {
        EarningsJson total = fees.total();
        line("fares", fares(fees));
        line(
                "earned",
                Sizes.count(total.relaying() + total.seeding() + total.proofs(), "unit") + ": "
                        + Sizes.count(total.relaying()) + " by relaying, " + Sizes.count(total.seeding())
                        + " by seeding, " + Sizes.count(total.proofs()) + " by proofs");
        line(
                "spent",
                Sizes.count(total.spentOnCircuits() + total.spentOnProofs(), "unit") + ": "
                        + Sizes.count(total.spentOnCircuits()) + " on circuits, " + Sizes.count(total.spentOnProofs())
                        + " on proofs");
        line("balance", Sizes.count(fees.balance(), "unit") + ": what peers owe, less what they are owed");
        line("purse", Sizes.count(fees.purse(), "unit") + " that ordinary circuits may still spend");
        line(
                "rings",
                Sizes.count(fees.ringsClosed()) + " closed, " + Sizes.count(fees.ringsFailed()) + " not found, "
                        + Sizes.count(fees.ringsPassed()) + " of others passed on, since the start");
        line("money", money(fees));
        printAccounts(fees);
        for (BillJson bill : fees.bills()) {
            out.println();
            printBill(bill);
        }
    }

    private static String fares(FeesJson fees) {
        int usual = fees.usualFare();
        return fees.enabled()
                ? "gives priority from fare " + fees.lowestFare() + "; its ordinary circuits "
                        + (usual == 0 ? "go free" : "pay fare " + usual)
                : "off (mesh.trust.fees.enabled): this node neither earns nor pays";
    }

    private static String money(FeesJson fees) {
        PriceJson price = fees.price();
        return price != null
                ? coins(price.amount(), price.currency(), price.method()) + " for 1,048,576 units, "
                        + (fees.wallet() ? "through the wallet program" : "marked paid by hand")
                : "none is asked or paid (mesh.trust.settlement.price)";
    }

    private void printAccounts(FeesJson fees) {
        Table accounts =
                new Table("PEER", "OWES", "IS OWED", "NO CHEQUE YET", "IN RINGS", "CREDIT GIVEN", "CREDIT GOT", "LINK");
        for (AccountJson account : fees.accounts()) {
            long balance = account.balance();
            accounts.row(
                    names.of(account.peer()),
                    some(balance),
                    some(-balance),
                    some(account.uncovered()),
                    some(account.locked()),
                    some(account.creditGiven()),
                    some(account.creditGot()),
                    account.linked() ? "yes" : "-");
        }
        if (!accounts.isEmpty()) {
            out.println();
            accounts.print(out, "");
        }
        int more = fees.accountCount() - fees.accounts().size();
        if (more > 0) {
            out.println("and " + Sizes.count(more, "smaller account"));
        }
    }

    /** The request, which may be long, is left out once nobody can act on it. */
    public void printBill(BillJson bill) {
        String id = bill.billId();
        boolean incoming = bill.incoming();
        BillJson.State state = bill.knownState();
        line(
                "bill",
                id + (incoming ? " from " : " to ")
                        + names.of(bill.peer()) + ", "
                        + Instant.ofEpochSecond(bill.madeAtMillis() / 1_000));
        line("for", Sizes.count(bill.units(), "unit") + ": " + coins(bill.amount(), bill.currency(), bill.method()));
        line(
                "state",
                bill.state()
                        + switch (state) {
                            case DRAFTED -> "; it goes out when the wallet program has made its request";
                            case OPEN ->
                                incoming ? "; mesh fees pay " + id : "; once the money is here: mesh fees paid " + id;
                            case PAYING, CHECKING -> "; run mesh fees to see the result";
                            case PAID, REFUSED, LAPSED, UNKNOWN -> "";
                        });
        if (state == BillJson.State.OPEN) {
            line("request", PeerText.plain(bill.request()));
        }
    }

    private static String coins(long amount, String currency, String method) {
        return Sizes.count(amount) + " " + PeerText.plain(currency) + " by " + PeerText.plain(method);
    }

    private static String some(long units) {
        return units > 0 ? Sizes.count(units) : "-";
    }

    private void line(String name, String text) {
        out.println("%-9s%s".formatted(name, text));
    }
}
