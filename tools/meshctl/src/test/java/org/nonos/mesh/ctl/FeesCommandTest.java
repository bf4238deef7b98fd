package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.client.ExitCode;

class FeesCommandTest extends WithFakeNode {

    private static final String CAPSULE = "c0".repeat(32);
    private static final String FETCH = "POST capsules/" + CAPSULE + "/fetch";
    private static final String BILL = "b1".repeat(16);
    private static final String FEES = """
            {"enabled":true,"lowestFare":1,"usualFare":1,"balance":-1000,"purse":12,"accountCount":5,
             "total":{"relaying":1000,"seeding":2000,"proofs":3,"spentOnCircuits":4000,"spentOnProofs":3},
             "accounts":[{"peer":"alicealice.mesh","balance":-3000,"locked":9,"creditGot":65536,"linked":true},
                         {"peer":"alfredalfred.mesh","balance":2000,"uncovered":7,"creditGiven":4096}],
             "ringsClosed":1,"ringsFailed":2,"ringsPassed":3,"wallet":true,
             "price":{"method":"cashu","currency":"sat","amount":1000},
             "bills":[{"billId":"%s","peer":"alicealice.mesh","incoming":true,"state":"open","units":2048,"amount":2,
                       "method":"a\\u001b[2J","currency":"\\u202etas","request":"x\\nstate    paid\\u009b","madeAtMillis":0}]}
            """.formatted(BILL);

    @BeforeEach
    void answer() {
        node.on("GET fees", 200, FEES);
    }

    @Test
    void theStatementShowsWhoOwesAndKeepsAPeersWordsInTheirLine() {
        assertThat(mesh("fees")).isEqualTo(new Ran(0, """
                fares    gives priority from fare 1; its ordinary circuits pay fare 1
                earned   3,003 units: 1,000 by relaying, 2,000 by seeding, 3 by proofs
                spent    4,003 units: 4,000 on circuits, 3 on proofs
                balance  -1,000 units: what peers owe, less what they are owed
                purse    12 units that ordinary circuits may still spend
                rings    1 closed, 2 not found, 3 of others passed on, since the start
                money    1,000 sat by cashu for 1,048,576 units, through the wallet program

                PEER      OWES   IS OWED  NO CHEQUE YET  IN RINGS  CREDIT GIVEN  CREDIT GOT  LINK
                aliceali  -      3,000    -              9         -             65,536      yes
                alfredal  2,000  -        7              -         4,096         -           -
                and 3 smaller accounts

                bill     %s from aliceali, 1970-01-01T00:00:00Z
                for      2,048 units: 2 ?tas by a?[2J
                state    open; mesh fees pay %s
                request  x?state    paid?
                """.formatted(BILL, BILL), ""));
    }

    @Test
    void aPeerIsBilledByTheBeginningOfItsAddressIfNoOtherBeginsSo() {
        node.on("POST fees/bills", 201, "{\"state\":\"drafted\"}");

        assertThat(mesh("fees", "bill", "al").status()).isEqualTo(ExitCode.USAGE);
        assertThat(mesh("fees", "bill", "bob").status()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(mesh("fees", "bill", " ").status()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(mesh("fees", "bill", "ALFREDAL").out()).contains("drafted");
        assertThat(node.calls().stream().filter(call -> call.method().equals("POST")))
                .map(FakeNode.Call::text)
                .containsExactly("{\"peer\":\"alfredalfred.mesh\"}");
    }

    @Test
    void aBillIsNamedByItsWholeIdHoweverItWasPasted() {
        node.on("POST fees/bills/" + BILL + "/payment", 202, "{\"state\":\"paying\"}")
                .on("PUT fees/bills/" + BILL + "/paid", 200, "{\"state\":\"paid\"}");

        assertThat(mesh("fees", "pay", " \"" + BILL.toUpperCase(Locale.ROOT) + "\" ")
                        .out())
                .contains("state    paying");
        assertThat(mesh("fees", "paid", BILL).out()).contains("state    paid");
        assertThat(mesh("fees", "pay", "b1b1b1b1").status()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void theMarketSaysWhatAGigabyteCostsAndWhyAFareWouldGoFree() {
        node.on("GET market", 200, """
                {"relays":300,"price":{"currency":"sat"},"fares":[
                  {"fare":1,"relays":40,"weightShare":0.134,"busyRelays":260,"gigabyteUnits":739101,"gigabyteAmount":705,
                   "obstacle":"fare 1 would leave you 40 relays of 300"},
                  {"fare":2,"relays":300,"weightShare":1,"medianBytesPerSecond":2500000,"gigabyteUnits":2956404}]}""");

        assertThat(mesh("market").out()).startsWith("""
                FARE  RELAYS      WEIGHT  MEDIAN SPEED  ASK MORE  1 GB OVER THREE NODES
                1     40 of 300   13 %    -             260       739,101 units, 705 sat at this node's price
                2     300 of 300  100 %   2.50 MB/s     0         2,956,404 units
                circuits at fare 1 currently get no priority and pay nothing: fare 1 would leave you 40 relays of 300
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2000000     | 2000000
            2,000,000   | 2000000
            2.000.000   | 2000000
            2 000 000   | 2000000
            2_000       | 2000
            2M          | 2000000
            1.5m        | 1500000
            1,5 M       | 1500000
            0.125M      | 125000
            500k units  | 500000
            1G          | 1000000000
            0           | 0
            """)
    void unitsAreReadAsPeopleTypeThem(String typed, long units) {
        fetches("?fare=1&atMost=" + units, "fare 1");

        Ran ran = mesh("capsule", "fetch", "--listed", CAPSULE, "--fare", "1", "--at-most", typed);

        assertThat(ran.out()).as(ran.err()).endsWith("circuits: fare 1\n");
        assertThat(ran.err()).doesNotContain("warning");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "-5", "1,500k", "1.500M", "2,00", "1.5", "1,000.000", "0.0001k", "2MB", "9223372036854775808"
            })
    void whatIsNoNumberOfUnitsOrHasTwoReadingsStartsNoFetch(String typed) {
        assertThat(mesh("capsule", "fetch", "--listed", CAPSULE, "--at-most=" + typed)
                        .status())
                .isEqualTo(ExitCode.USAGE);
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void aHighFareIsWarnedOfAndAFetchThatWentFreeSaysWhy() {
        fetches("?fare=2", "free: fare 2 would leave you 40 relays of 300");

        Ran ran = mesh("capsule", "fetch", "--listed", CAPSULE, "--fare", "2");

        assertThat(ran.err()).startsWith("warning: few others pay fare 2, so relays can tell");
        assertThat(ran.out()).endsWith("circuits: free: fare 2 would leave you 40 relays of 300\n");
        assertThat(mesh("capsule", "fetch", "--listed", CAPSULE, "--fare", "4").status())
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    void anOrdinaryFetchSpeaksOfFaresOnlyWhereItPaid() {
        fetches("", "free");
        assertThat(mesh("capsule", "fetch", "--listed", CAPSULE).out())
                .startsWith("verified")
                .doesNotContain("circuits");
        fetches("", "fare 1");
        assertThat(mesh("capsule", "fetch", "--listed", CAPSULE).out()).endsWith("circuits: fare 1\n");
    }

    private void fetches(String query, String fare) {
        node.on(FETCH + query, 202, "{\"transferId\":\"t1\"}")
                .on("GET transfers/t1", 200, "{\"state\":\"done\",\"fare\":\"" + fare + "\"}");
    }
}
