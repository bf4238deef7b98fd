package org.nonos.mesh.trust.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.trust.fee.Bill;
import org.nonos.mesh.trust.fee.BillId;
import org.nonos.mesh.trust.fee.Price;

class WalletClientTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DRAFTED  | 200 | {"request":"creqA1"}     | /w/bill  | Yes
            DRAFTED  | 200 | {"request":"two\\nlines"} | /w/bill  | Later
            DRAFTED  | 402 | {}                       | /w/bill  | Later
            PAYING   | 200 | {"proof":"cashuB1"}      | /w/pay   | Yes
            PAYING   | 200 | {"proof":7}              | /w/pay   | Later
            PAYING   | 402 | no funds                 | /w/pay   | No
            PAYING   | 500 | {"proof":"cashuB1"}      | /w/pay   | Later
            CHECKING | 200 | {"paid":"yes"}           | /w/check | Yes
            CHECKING | 200 | {"paid":"no"}            | /w/check | No
            CHECKING | 200 | {"paid":true}            | /w/check | Later
            CHECKING | 200 | <html>                   | /w/check | Later
            """)
    @Tag("slow")
    void onlyAnAnswerAsAgreedIsFinal(Bill.State state, int status, String body, String path, String answer)
            throws Exception {
        List<String> calls = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", call -> {
                    calls.add(call.getRequestURI() + " "
                            + new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                    call.sendResponseHeaders(status, body.length());
                    call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    call.close();
                });
        server.start();
        Bill bill = new Bill(
                new BillId(0, 1),
                new NodeId(Bytes32.ZERO),
                false,
                state,
                1 << 20,
                new Price("cashu", "sat", 9),
                "\"",
                "",
                0,
                0);
        try (WalletClient client =
                new WalletClient(desk("127.0.0.1:" + server.getAddress().getPort() + "/w")
                        .wallet()
                        .orElseThrow())) {
            assertThat(client.ask(bill).get().getClass().getSimpleName()).isEqualTo(answer);
            assertThat(calls)
                    .singleElement()
                    .asString()
                    .startsWith(path + " {\"bill\":\"" + bill.id().hex())
                    .contains(":9");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://192.0.2.1:80",
                "https://127.0.0.1:80",
                "http://127.0.0.1:80@192.0.2.1",
                "127.0.0.1",
                "localhost:99999"
            })
    void aWalletElsewhereIsRefusedAtTheStart(String typed) {
        assertThatThrownBy(desk(typed)::toSettings)
                .hasMessageStartingWith("mesh.trust.settlement.desk must be on loopback");
    }

    private static SettlementProperties desk(String typed) {
        return new SettlementProperties(typed, "Cashu ", "SAT", 9, 0, Duration.ZERO, "");
    }
}
