package org.nonos.mesh.ctl.demo;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.nonos.mesh.ctl.ExitCode;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.demo.NarrowLink.Race;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import tools.jackson.databind.JsonNode;

/** What the demo shows of fees: node 5 pays for priority on the link from node 3, which runs with its cap, to node 2. */
record FeeSteps(DemoMesh mesh, PrintStream out, Waiting waiting) {

    /** A quarter, less what counting in whole chunks of 64 KiB can miss. */
    private static final double LEAST_FREE_SHARE = 0.22;

    /** More than the paid fetch costs on any link. */
    private static final long CREDIT_UNITS = 4_096;

    void run() throws InterruptedException {
        DemoNode holder = mesh.node(3);
        List<DemoNode> others = List.of(mesh.node(1), mesh.node(4), mesh.node(5));
        NarrowLink link = new NarrowLink(holder, mesh.node(5), others.subList(0, 2));
        waiting.until("capsules", 1, "set known to all who fetch", () -> link.isKnown() ? 1 : 0);
        others.forEach(other -> holder.client().put("bans/" + address(other), "{}"));
        waiting.until("one link", others.size(), "nodes see it", () -> (int) others.stream()
                .filter(other -> linksOf(address(holder), other) == 1)
                .count());
        waiting.until("credit  ", mesh.nodes().size(), "nodes have it from their peers", () ->
                (int) mesh.nodes().stream().filter(FeeSteps::hasCredit).count());
        compare(tell("free  ", link.race(0)), tell("fare 1", link.race(1)));
        addUp();
        others.forEach(other -> holder.client().delete("bans/" + address(other)));
        out.println("  node 3 takes links again, and keeps its cap");
    }

    private Race tell(String how, Race race) {
        out.println("  " + how + "   node 5 gets " + Sizes.bytes(NarrowLink.CAPSULE_BYTES) + " in "
                + Sizes.seconds(race.millis()) + "; four free fetches of nodes 1 and 4 have "
                + Math.round(100 * race.freeShare()) + " % of the link meanwhile");
        return race;
    }

    private void compare(Race free, Race paid) {
        String fare = paid.transfer().path("fare").asString("");
        require(fare.startsWith("fare 1"), "the circuit did not pay: " + fare);
        require(
                2 * paid.millis() <= free.millis(),
                "paying did not halve the time; on a machine too busy to fill the link, priority buys nothing");
        require(paid.freeShare() >= LEAST_FREE_SHARE, "free traffic did not keep its quarter");
        out.println(String.format(
                Locale.ROOT,
                "  paying made it %.1f times as fast, and free traffic kept its quarter",
                (double) free.millis() / (double) paid.millis()));
    }

    private void addUp() throws InterruptedException {
        List<JsonNode> statements = new ArrayList<>();
        waiting.until("cheques ", 1, "sum at zero", () -> {
            statements.clear();
            mesh.nodes().forEach(node -> statements.add(node.client().get("fees")));
            boolean covered = statements.stream()
                    .flatMap(fees -> fees.path("accounts").valueStream())
                    .allMatch(account -> account.path("uncovered").asLong(0) == 0);
            return covered && sum(statements) == 0 ? 1 : 0;
        });
        Table table = new Table("UNITS", "RELAYING", "SEEDING", "PROOFS", "SPENT", "BALANCE WITHOUT PROOFS");
        for (DemoNode node : mesh.nodes()) {
            JsonNode fees = statements.get(node.number() - 1);
            table.row(
                    "node " + node.number(),
                    Sizes.count(total(fees, "relaying")),
                    Sizes.count(total(fees, "seeding")),
                    Sizes.count(total(fees, "proofs")),
                    Sizes.count(total(fees, "spentOnCircuits") + total(fees, "spentOnProofs")),
                    Sizes.count(balance(fees)));
        }
        table.row("sum", "", "", "", "", Sizes.count(sum(statements))).print(out, "  ");
        require(total(statements.get(4), "spentOnCircuits") > 0, "node 5 has spent nothing");
        require(total(statements.get(1), "relaying") > 0, "node 2 has earned nothing by relaying");
        require(total(statements.get(2), "seeding") > 0, "node 3 has earned nothing by seeding");
    }

    private static long sum(List<JsonNode> statements) {
        return statements.stream().mapToLong(FeeSteps::balance).sum();
    }

    /** Receipts never stop coming, so some cheques for proofs are always under way. */
    private static long balance(JsonNode fees) {
        return fees.path("balance").asLong(0) + total(fees, "spentOnProofs") - total(fees, "proofs");
    }

    private static long total(JsonNode fees, String what) {
        return fees.path("total").path(what).asLong(0);
    }

    private static boolean hasCredit(DemoNode node) {
        List<JsonNode> linked = node.client()
                .get("fees")
                .path("accounts")
                .valueStream()
                .filter(account -> account.path("linked").asBoolean(false))
                .toList();
        return !linked.isEmpty()
                && linked.stream().allMatch(account -> account.path("creditGot").asLong(0) >= CREDIT_UNITS);
    }

    private static long linksOf(String address, DemoNode viewer) {
        return viewer.client()
                .get("topology")
                .path("edges")
                .valueStream()
                .filter(edge -> edge.path("bothSigned").asBoolean(false))
                .filter(edge -> address.equals(edge.path("a").asString(""))
                        || address.equals(edge.path("b").asString("")))
                .count();
    }

    private static String address(DemoNode node) {
        return node.client().get("status").path("onionAddress").asString("");
    }

    private static void require(boolean held, String otherwise) {
        if (!held) {
            throw new CtlFailure(ExitCode.FAILED, otherwise);
        }
    }
}
