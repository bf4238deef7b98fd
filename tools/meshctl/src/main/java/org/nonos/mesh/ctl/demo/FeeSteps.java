package org.nonos.mesh.ctl.demo;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.nonos.mesh.admin.fee.AccountJson;
import org.nonos.mesh.admin.fee.FeeApi;
import org.nonos.mesh.admin.fee.FeesJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.EdgeJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.demo.NarrowLink.Race;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;

/** What the demo shows of fees: node 5 pays for priority on the link from node 3, which runs with its cap, to node 2. */
record FeeSteps(DemoMesh mesh, PrintStream out, Waiting waiting) {

    /** A quarter, less what counting in whole chunks of 64 KiB can miss. */
    private static final double LEAST_FREE_SHARE = 0.22;

    /** More than the paid fetch costs on any link. */
    private static final long CREDIT_UNITS = 4_096;

    /** Publishes the capsules of the race, so that their announcements can spread during an earlier step. */
    NarrowLink prepare() {
        return new NarrowLink(mesh.node(3), mesh.node(5), List.of(mesh.node(1), mesh.node(4)));
    }

    void run(NarrowLink link) throws InterruptedException {
        DemoNode holder = mesh.node(3);
        List<DemoNode> others = List.of(mesh.node(1), mesh.node(4), mesh.node(5));
        waiting.until("capsules", 1, "set known to all who fetch", () -> link.isKnown() ? 1 : 0);
        others.forEach(other -> holder.client().send(PeerApi.ban(address(other))));
        waiting.until("one link", others.size(), "nodes see it", () -> (int) others.stream()
                .filter(other -> linksOf(address(holder), other) == 1)
                .count());
        waiting.until("credit  ", mesh.nodes().size(), "nodes have it from their peers", () ->
                (int) mesh.nodes().stream().filter(FeeSteps::hasCredit).count());
        compare(tell("free  ", link.race(0)), tell("fare 1", link.race(1)));
        // A cheque that was still due when its link was cut can only arrive once that link is back.
        others.forEach(other -> holder.client().send(PeerApi.unban(address(other))));
        out.println("  Node 3 takes links again, and keeps its cap.");
        addUp();
    }

    private Race tell(String how, Race race) {
        out.println("  " + how + "   node 5 gets " + Sizes.bytes(race.transfer().totalBytes()) + " in "
                + Sizes.seconds(race.millis()) + "; four free fetches of nodes 1 and 4 have "
                + Math.round(100 * race.freeShare()) + " % of the link meanwhile");
        return race;
    }

    private void compare(Race free, Race paid) {
        String fare = paid.transfer().fare();
        require(paid.transfer().paidFare() == 1, "the circuit did not pay: " + fare);
        double speedup = paid.bytesPerMilli() / free.bytesPerMilli();
        require(
                speedup >= 2,
                "paying did not double the speed; on a machine too busy to fill the link, priority buys nothing");
        require(paid.freeShare() >= LEAST_FREE_SHARE, "free traffic did not keep its quarter of the link");
        out.println(String.format(
                Locale.ROOT,
                "  Paying made the fetch %.1f times as fast, and free traffic kept its quarter.",
                speedup));
    }

    private void addUp() throws InterruptedException {
        List<FeesJson> statements = new ArrayList<>();
        waiting.until("cheques ", 1, "sum at zero", () -> {
            statements.clear();
            mesh.nodes().forEach(node -> statements.add(node.client().send(FeeApi.statement())));
            boolean covered = statements.stream()
                    .flatMap(fees -> fees.accounts().stream())
                    .allMatch(account -> account.uncovered() == 0);
            return covered && sum(statements) == 0 ? 1 : 0;
        });
        Table table = new Table("UNITS", "RELAYING", "SEEDING", "PROOFS", "SPENT", "BALANCE WITHOUT PROOFS");
        for (DemoNode node : mesh.nodes()) {
            FeesJson fees = statements.get(node.number() - 1);
            table.row(
                    "node " + node.number(),
                    Sizes.count(fees.total().relaying()),
                    Sizes.count(fees.total().seeding()),
                    Sizes.count(fees.total().proofs()),
                    Sizes.count(fees.total().spentOnCircuits() + fees.total().spentOnProofs()),
                    Sizes.count(balance(fees)));
        }
        table.row("sum", "", "", "", "", Sizes.count(sum(statements))).print(out, "  ");
        require(statements.get(4).total().spentOnCircuits() > 0, "node 5 has spent nothing");
        require(statements.get(1).total().relaying() > 0, "node 2 has earned nothing by relaying");
        require(statements.get(2).total().seeding() > 0, "node 3 has earned nothing by seeding");
    }

    private static long sum(List<FeesJson> statements) {
        return statements.stream().mapToLong(FeeSteps::balance).sum();
    }

    /** Receipts never stop coming, so some cheques for proofs are always under way. */
    private static long balance(FeesJson fees) {
        return fees.balance() + fees.total().spentOnProofs() - fees.total().proofs();
    }

    private static boolean hasCredit(DemoNode node) {
        List<AccountJson> linked = node.client().send(FeeApi.statement()).accounts().stream()
                .filter(AccountJson::linked)
                .toList();
        return !linked.isEmpty() && linked.stream().allMatch(account -> account.creditGot() >= CREDIT_UNITS);
    }

    private static long linksOf(String address, DemoNode viewer) {
        return viewer.client().send(PeerApi.topology()).edges().stream()
                .filter(EdgeJson::bothSigned)
                .filter(edge -> address.equals(edge.a()) || address.equals(edge.b()))
                .count();
    }

    private static String address(DemoNode node) {
        return node.client().send(NodeApi.status()).onionAddress();
    }

    private static void require(boolean held, String otherwise) {
        if (!held) {
            throw new CtlFailure(ExitCode.FAILED, otherwise);
        }
    }
}
