package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.time.Instant;
import tools.jackson.databind.JsonNode;

/** What {@code GET /fees} answers, for a terminal. */
public record FeeStatement(PrintStream out) {

    public void print(JsonNode fees) {
        JsonNode total = fees.path("total");
        line("fares", fares(fees));
        line(
                "earned",
                sum(total, "relaying", "seeding", "proofs") + " units: " + sum(total, "relaying") + " by relaying, "
                        + sum(total, "seeding") + " by seeding, " + sum(total, "proofs") + " by proofs");
        line(
                "spent",
                sum(total, "spentOnCircuits", "spentOnProofs") + " units: " + sum(total, "spentOnCircuits")
                        + " on circuits, " + sum(total, "spentOnProofs") + " on proofs");
        line("balance", sum(fees, "balance") + " units: what peers owe, less what they are owed");
        line("purse", sum(fees, "purse") + " units that ordinary circuits may still spend");
        line(
                "rings",
                sum(fees, "ringsClosed") + " closed, " + sum(fees, "ringsFailed") + " not found, "
                        + sum(fees, "ringsPassed") + " of others passed on, since the start");
        line("money", money(fees));
        printAccounts(fees);
        for (JsonNode bill : fees.path("bills")) {
            out.println();
            printBill(bill);
        }
    }

    private static String fares(JsonNode fees) {
        int usual = fees.path("usualFare").asInt(0);
        return fees.path("enabled").asBoolean(false)
                ? "gives priority from fare " + fees.path("lowestFare").asInt(0) + "; its ordinary circuits "
                        + (usual == 0 ? "go free" : "pay fare " + usual)
                : "off (mesh.trust.fees.enabled): this node neither earns nor pays";
    }

    private static String money(JsonNode fees) {
        JsonNode price = fees.path("price");
        return price.isObject()
                ? coins(price) + " for 1,048,576 units, "
                        + (fees.path("wallet").asBoolean(false) ? "through the wallet program" : "marked paid by hand")
                : "none is asked or paid (mesh.trust.settlement.price)";
    }

    private void printAccounts(JsonNode fees) {
        Table accounts =
                new Table("PEER", "OWES", "IS OWED", "NO CHEQUE YET", "IN RINGS", "CREDIT GIVEN", "CREDIT GOT", "LINK");
        for (JsonNode account : fees.path("accounts")) {
            long balance = account.path("balance").asLong(0);
            accounts.row(
                    Sizes.brief(account.path("peer").asString("")),
                    some(balance),
                    some(-balance),
                    some(account.path("uncovered").asLong(0)),
                    some(account.path("locked").asLong(0)),
                    some(account.path("creditGiven").asLong(0)),
                    some(account.path("creditGot").asLong(0)),
                    account.path("linked").asBoolean(false) ? "yes" : "-");
        }
        if (!accounts.isEmpty()) {
            out.println();
            accounts.print(out, "");
        }
        long more = fees.path("accountCount").asLong(0) - fees.path("accounts").size();
        if (more > 0) {
            out.println("and " + Sizes.count(more) + " smaller accounts");
        }
    }

    /** The request, which may be long, is left out once nobody can act on it. */
    public void printBill(JsonNode bill) {
        String id = bill.path("billId").asString("");
        boolean incoming = bill.path("incoming").asBoolean(false);
        String state = bill.path("state").asString("");
        line(
                "bill",
                id + (incoming ? " from " : " to ")
                        + Sizes.brief(bill.path("peer").asString("")) + ", "
                        + Instant.ofEpochSecond(bill.path("madeAtMillis").asLong(0) / 1_000));
        line("for", sum(bill, "units") + " units: " + coins(bill));
        line(
                "state",
                state
                        + switch (state) {
                            case "drafted" -> "; it goes out when the wallet program has made its request";
                            case "open" ->
                                incoming ? "; mesh fees pay " + id : "; once the money is here: mesh fees paid " + id;
                            case "paying", "checking" -> "; mesh fees shows what comes of it";
                            default -> "";
                        });
        if (state.equals("open")) {
            line("request", PeerText.plain(bill.path("request").asString("")));
        }
    }

    private static String coins(JsonNode priced) {
        return sum(priced, "amount") + " "
                + PeerText.plain(priced.path("currency").asString("")) + " by "
                + PeerText.plain(priced.path("method").asString(""));
    }

    private static String sum(JsonNode object, String... fields) {
        long sum = 0;
        for (String field : fields) {
            sum += object.path(field).asLong(0);
        }
        return Sizes.count(sum);
    }

    private static String some(long units) {
        return units > 0 ? Sizes.count(units) : "-";
    }

    private void line(String name, String text) {
        out.println("%-9s%s".formatted(name, text));
    }
}
