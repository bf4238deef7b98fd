package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.tests.acceptance.FeeBooks.bill;
import static org.nonos.mesh.tests.acceptance.FeeBooks.fees;
import static org.nonos.mesh.tests.acceptance.FeeBooks.soon;
import static org.nonos.mesh.tests.acceptance.FeeBooks.spent;
import static org.nonos.mesh.tests.acceptance.PageIT.shows;
import static org.nonos.mesh.tests.acceptance.TestMesh.address;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.fee.AccountJson;
import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.admin.fee.FeeApi;
import org.nonos.mesh.admin.fee.FeesJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.ExitCode;

/**
 * What fees need real processes for: wallets, the command line, the page, kill -9. The payer fetches from each of the other two
 * nodes through the third. Payer and payee have the example wallet, the neighbour takes money by hand.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Weight(Weight.HEAVY)
class FeesIT {

    private static final String NOTE = "<em>cash</em> &amp; carry " + "w".repeat(200);
    private static final long FIRST_CREDIT_UNITS = 65_536;

    /** Some 5,000 units at fare 3 over two hops: enough for a bill, and for a cheque at once. */
    private static final int DEBT_BYTES = 1_000_000;

    @TempDir
    static Path folder;

    private static final List<AutoCloseable> STARTED = new ArrayList<>();
    private static Optional<String> noWallet;
    private static EcashProgram mint;
    private static WalletTap payersWallet;
    private static WalletTap payeesWallet;
    private static TestMesh mesh;
    private static Future<Typed> walletTests;
    private static TestNode neighbour;

    private static TestNode payee;
    private static TestNode payer;
    private static String neighboursCapsule;
    private static String payeesCapsule;

    @BeforeAll
    static void start() throws Exception {
        startWallets();
        mesh = closedAtTheEnd(
                TestMesh.of(3).processes(2, 3).settings(FeesIT::settings).start());
        neighbour = mesh.node(1);
        payee = mesh.node(2);
        payer = mesh.node(3);
        if (noWallet.isEmpty()) {
            // They have a mint and wallets of their own, so they run while the tests below wait.
            walletTests = closedAtTheEnd(Executors.newSingleThreadExecutor()).submit(() -> EcashProgram.npm("test"));
        }
        mesh.awaitLinked();
        neighboursCapsule = published(neighbour);
        payeesCapsule = published(payee);
        awaitCreditAndPaths();
    }

    private static void startWallets() throws Exception {
        noWallet = EcashProgram.install();
        assertThat("true".equals(System.getenv("MESH_REQUIRE_WALLET")) ? noWallet : Optional.empty())
                .isEmpty();
        mint = closedAtTheEnd(new EcashProgram(folder, "test-mint.js"));
        EcashProgram paying = new EcashProgram(folder, "wallet.js", "--mint=" + mint.url());
        EcashProgram paid = new EcashProgram(folder, "wallet.js", "--mint=" + mint.url());
        payersWallet = closedAtTheEnd(new WalletTap(paying));
        payeesWallet = closedAtTheEnd(new WalletTap(paid));
        if (noWallet.isEmpty()) {
            mint.start();
            paying.start();
            paid.start();
            paying.call("/deposit", mint.call("/faucet", "{\"amount\":10000}").toString());
        }
    }

    private static List<String> settings(int number) {
        List<String> own = switch (number) {
            case 1 -> List.of("--mesh.trust.settlement.note=" + NOTE);
            case 2 -> List.of("--mesh.trust.settlement.desk=" + payeesWallet.url());
            default -> List.of("--mesh.trust.settlement.desk=" + payersWallet.url());
        };
        List<String> common = List.of(
                "--mesh.trust.uptime-probe=1s",
                "--mesh.trust.loss-grace=1h",
                "--mesh.trust.settlement.method=cashu",
                "--mesh.trust.settlement.currency=sat",
                "--mesh.trust.settlement.price=10000");
        return Stream.concat(own.stream(), common.stream()).toList();
    }

    private static <T extends AutoCloseable> T closedAtTheEnd(T started) {
        STARTED.addFirst(started);
        return started;
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable started : STARTED) {
            started.close();
        }
    }

    @Test
    @Order(1)
    void aFetchSpendsNoMoreThanItMayAndEndsFree() throws IOException {

        Typed fetched = payer.mesh("capsule", "fetch", payeesCapsule, "--legs=1", "--fare=3", "--at-most=3k");

        assertThat(fetched.done()).contains("verified", "circuits: ");
        assertThat(fetched.err()).contains("few others pay fare 3");
        payer.client().send(CapsuleApi.remove(payeesCapsule));
        soon("the cheque").until(() -> debtTo(neighbour) > FeeBooks.MAX_LOST_UNITS);
        FeeBooks.awaitAddingUp(mesh);
        assertThat(spent(payer)).isBetween(1L, 3_000L);
    }

    /** Last, since in so small a mesh nobody pays once one relay takes no fares. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aNodeWithoutFeesFetchesAndServesAsFreeTraffic() throws IOException {
        neighbour.restart("--mesh.trust.fees.enabled=false");
        mesh.awaitLinked();
        soon("word of it")
                .until(() -> payee.client().send(FeeApi.market()).toString().contains("would leave you"));
        FeesJson before = fees(neighbour);

        assertThat(fetch(neighbour, payeesCapsule, 1).fare()).isEqualTo("free: fees are switched off");
        assertThat(fetch(payee, neighboursCapsule, 1).fare()).startsWith("free: fare 1 would leave you");

        assertThat(before.enabled()).isFalse();
        assertThat(fees(neighbour).total()).isEqualTo(before.total());
        assertThat(account(payee, neighbour).creditGot()).isZero();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theExampleWalletPassesItsOwnTests() throws Exception {
        assumeAWallet();
        walletTests.get().done();
    }

    @Test
    void aBillIsPaidInEcashAndItsTokenPaysNoSecondOne() throws Exception {
        Settlement first = new Settlement();
        String readOnly = "--token-file=" + payer.folder().resolve("gateway/read-token");
        String url = "--url=" + payer.client().url();
        assertThat(Typed.mesh(folder, "fees", url, readOnly).done()).contains("mesh fees pay " + first.id);
        assertThat(Typed.mesh(folder, "fees", "pay", first.id, url, readOnly).status())
                .isEqualTo(ExitCode.DENIED);
        assertThat(payersWallet.answers("/pay", first.id)).isEmpty();
        assertThat(payer.client().get("settings").toString())
                .contains("settlement.desk")
                .doesNotContain(WalletTap.SECRET);

        payer.process().launcher("ctl", "fees", "pay", first.id).done();
        first.awaitPaidOnce();

        Settlement second = new Settlement();
        payersWallet.payWith(second.id, payersWallet.answers("/pay", first.id).getLast());
        second.pay();
        awaitBill(payee, second.id, "refused");
        assertThat(payeesWallet.answers("/check", second.id)).containsOnly("{\"paid\":\"no\"}");
        assertThat(payeesWallet.coins()).isEqualTo(second.payeesCoins);
        long disputed = bill(payee, second.id).units();
        soon("the sum in dispute")
                .untilAsserted(
                        () -> assertThat(account(payer, payee).uncovered()).isEqualTo(disputed));
        FeeBooks.awaitPaidBillsTakenOff(payee);
    }

    @Test
    void aTokenCountsOnlyOnceTheMintIsBackAndHasConfirmedIt() throws Exception {
        Settlement bill = new Settlement();
        payersWallet.atNext("/pay", token -> {
            mint.kill();
            return token;
        });
        try {
            bill.pay();
            soon("asked twice")
                    .until(() -> payeesWallet.answers("/check", bill.id).size() >= 2);
            assertThat(bill(payee, bill.id).state()).isEqualTo("checking");
        } finally {
            mint.kill();
            mint.start();
        }
        bill.awaitPaidOnce();
    }

    /** Late, since circuits keep away from a relay that has just failed. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void nodesThatAreKilledBetweenPayingAndNotingItPayOnce() throws Exception {
        Settlement bill = new Settlement();
        FeeBooks.awaitAllCellsBooked(mesh);
        long uncoveredBefore = uncoveredOnTheirLink();
        Semaphore billed = new Semaphore(0);
        Semaphore killed = new Semaphore(0);
        payersWallet.atNext("/pay", token -> {
            billed.acquire();
            payer.process().kill();
            killed.release();
            return token;
        });
        payeesWallet.atNext("/check", yes -> {
            payee.process().kill();
            killed.release();
            return yes;
        });

        bill.pay();
        billed.release();
        for (TestNode node : List.of(payer, payee)) {
            assertThat(killed.tryAcquire(2, TimeUnit.MINUTES)).isTrue();
            node.start();
            soon("back").until(node::isReady);
        }

        bill.awaitPaidOnce();
        FeeBooks.awaitAddingUp(mesh);
        soon("cheques for all but the cells that crossed as a node died")
                .untilAsserted(() -> assertThat(uncoveredOnTheirLink())
                        .isLessThanOrEqualTo(uncoveredBefore + FeeBooks.MAX_LOST_UNITS));
        assertThat(payersWallet.answers("/pay", bill.id)).hasSizeGreaterThan(1);
        assertThat(payeesWallet.answers("/check", bill.id)).hasSizeGreaterThan(1);
    }

    /**
     * By the keyboard, on the creditor's page; the debtor's shows the creditor's words as text. Early, while the
     * neighbour has one debtor: when rows change places, the page keeps the focus by position.
     */
    @Test
    @Order(2)
    void aBillIsMadeAndMarkedPaidByHand(@TempDir(cleanup = CleanupMode.NEVER) Path profile) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium.");
        owe(neighbour, payeesCapsule);
        try (Browser browser = Browser.start(program, Files.createDirectory(profile.resolve("creditor")))) {
            browser.open(neighbour.client().loginUrl() + "#operator/trust");
            press(browser, "#accounts button[aria-label='Bill " + address(payer).substring(0, 8) + "']");
            shows(browser, "document.querySelector('#bills button')?.textContent", "Mark paid…");
            BillJson bill = fees(neighbour).bills().getFirst();
            String id = bill.billId();
            shows(browser, "document.getElementById('fees-relaying').getBBox().height > 0", "true");
            shows(browser, "document.querySelector('#fares tr').cells[1].textContent", "739,101 units, 7,049 sat");
            browser.evaluate("document.getElementById('fees').scrollIntoView()");
            browser.screenshot(Path.of("target", "page-fees.png"));

            awaitBill(payer, id, "open");
            showsTheBillToTheDebtor(program, Files.createDirectory(profile.resolve("debtor")));
            assertThat(new RawHttp(payer)
                            .call("PUT", "fees/bills/" + id + "/paid", "", "")
                            .status())
                    .as("a debtor marks its own debt paid")
                    .isBetween(400, 409);

            press(browser, "#bills button[aria-label^='Mark paid']");
            press(browser, "#details-body button");
            shows(browser, "document.querySelector('#bills tr').cells[2].textContent", "paid");
            awaitBill(payer, id, "paid");
            assertTakenOff(neighbour, bill);
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void showsTheBillToTheDebtor(String program, Path profile) throws Exception {
        try (Browser browser = Browser.start(program, profile)) {
            browser.open(payer.client().loginUrl() + "#operator/trust");
            browser.darken();
            press(
                    browser,
                    "#bills button[aria-label$='from " + address(neighbour).substring(0, 8) + "']");
            shows(browser, "document.querySelector('#details code')?.textContent", NOTE);
            shows(browser, "document.querySelectorAll('em').length", "0");
            browser.screenshot(Path.of("target", "page-bill.png"));
            browser.press("Escape");
            PageIT.fitsATelephone(browser);
            browser.screenshot(Path.of("target", "page-fees-telephone.png"));
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void press(Browser browser, String selector) {
        new PageUser(browser).activate(PageUser.element(selector));
    }

    /** A bill of the payee that has reached the payer, and how things stood then. */
    private static final class Settlement {

        final String id;

        final long payersCoins;
        final long payeesCoins;

        Settlement() throws Exception {
            assumeAWallet();
            owe(payee, neighboursCapsule);
            payersCoins = payersWallet.coins();
            payeesCoins = payeesWallet.coins();
            id = payee.client().send(FeeApi.bill(address(payer))).billId();
            awaitBill(payer, id, "open");
        }

        void pay() {
            payer.client().send(FeeApi.pay(id));
        }

        void awaitPaidOnce() throws Exception {
            awaitBill(payee, id, "paid");
            BillJson bill = awaitBill(payer, id, "paid");
            long amount = bill.amount();
            assertThat(amount).isEqualTo(bill.units() * 10_000 >> 20);
            assertThat(payersWallet.coins()).isEqualTo(payersCoins - amount);
            assertThat(payeesWallet.coins()).isEqualTo(payeesCoins + amount);
            assertTakenOff(payee, bill);
        }
    }

    private static void assumeAWallet() {
        noWallet.ifPresent(why -> Assumptions.abort("The example wallet needs Node 20.19 or later, and npm: " + why));
    }

    /** Until each node has credit from the others, and the payer knows the link between those. */
    private static void awaitCreditAndPaths() {
        for (TestNode node : mesh.nodes()) {
            soon("credit")
                    .untilAsserted(() -> assertThat(fees(node).accounts().stream())
                            .filteredOn(account -> account.creditGot() >= FIRST_CREDIT_UNITS)
                            .hasSize(2));
        }
        soon("three links")
                .untilAsserted(() -> assertThat(payer.client().send(PeerApi.topology()).edges().stream())
                        .filteredOn(edge -> edge.bothSigned())
                        .hasSize(3));
    }

    /** The payer fetches through the creditor, which then has a cheque that is worth a bill. */
    private static void owe(TestNode creditor, String capsule) {
        long before = debtTo(creditor);
        assertThat(fetch(payer, capsule, 3).fare()).startsWith("fare 3");
        soon("the cheque").until(() -> debtTo(creditor) >= before + 2_048);
    }

    private static long debtTo(TestNode creditor) {
        return account(creditor, payer).balance();
    }

    private static long uncoveredOnTheirLink() {
        return account(payer, payee).uncovered() + account(payee, payer).uncovered();
    }

    private static void assertTakenOff(TestNode creditor, BillJson bill) {
        assertThat(bill.units()).isGreaterThanOrEqualTo(1_024);
        FeeBooks.awaitPaidBillsTakenOff(creditor);
        assertThat(debtTo(creditor))
                .as("no more was billed than owed")
                .isGreaterThanOrEqualTo(-FeeBooks.MAX_LOST_UNITS);
    }

    private static String published(TestNode publisher) {
        byte[] bytes = new byte[DEBT_BYTES];
        new Random(publisher.number()).nextBytes(bytes);
        String id =
                TestMesh.publishCapsule(publisher, bytes, "owed-for").capsule().capsuleId();
        soon("the manifest")
                .until(() -> mesh.nodes().stream()
                        .allMatch(node -> TestMesh.capsuleIds(node).contains(id)));
        return id;
    }

    /** Keeps no copy. */
    private static TransferJson fetch(TestNode node, String capsule, int fare) {
        String id = node.client()
                .send(CapsuleApi.fetch(capsule, new FetchOptions(1, "frugal", true, fare, null)))
                .transferId();
        TransferJson ended = soon("the fetch")
                .until(() -> node.client().send(CapsuleApi.transfer(id)), now -> now.endedAtMillis() != null);
        assertThat(ended.state()).as(ended.toString()).isEqualTo("done");
        node.client().send(CapsuleApi.remove(capsule));
        return ended;
    }

    private static BillJson awaitBill(TestNode node, String id, String state) {
        soon("the bill at node " + node.number())
                .untilAsserted(() -> assertThat(bill(node, id).state()).isEqualTo(state));
        return bill(node, id);
    }

    private static AccountJson account(TestNode node, TestNode peer) {
        return FeeBooks.account(node, address(peer));
    }
}
