package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.client.ExitCode;

/** What {@code mesh expose} asks of the node, and what it tells people to type. */
class ExposeCommandTest extends WithFakeNode {

    private static final String KEY = "ab".repeat(32);
    private static final String ADDRESS = "a".repeat(55) + "c.mesh";

    @BeforeEach
    void answer() {
        node.on("GET services", 200, "{\"socks\":\"127.0.0.1:40513\",\"items\":[]}");
    }

    private Ran expose(String... arguments) {
        return mesh(List.of("expose"), arguments);
    }

    private void answers(int port, String clients) {
        node.on(
                "POST services",
                201,
                "{\"id\":\"0123456789abcdef\",\"address\":\"%s\",\"port\":%d,\"clients\":%s}"
                        .formatted(ADDRESS, port, clients));
    }

    private List<String> asked() {
        return node.calls().stream()
                .map(call -> call.method() + " " + call.target() + " " + call.text())
                .toList();
    }

    @Test
    void aServiceWithAClientIsMadeForThatClientAlone() {
        answers(80, "[\"" + KEY + "\"]");
        Ran ran = expose("8080", "--client", KEY);
        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(asked().getFirst()).startsWith("POST services").contains("\"clients\":[\"" + KEY + "\"]");
        assertThat(ran.out()).contains("It is for 1 client only");
    }

    /** Another node has another SOCKS port than this one, and mostly the usual one. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "127.0.0.1:40513 | If that node's SOCKS port is not 40513, use its port instead.",
                "127.0.0.1:42003 | If that node's SOCKS port is not 40513, use its port instead; this node's is 42003.",
                "'' | If that node's SOCKS port is not 40513, use its port instead; this node has none."
            })
    void theCommandThatReachesAServiceIsTrueForOtherNodes(String socks, String ports) {
        answers(80, "[]");
        node.on("GET services", 200, "{\"socks\":\"" + socks + "\",\"items\":[]}");

        assertThat(expose("8080").out()).isEqualTo("""
                ADDRESS reaches 127.0.0.1:8080
                It is open to everyone who has the address.
                From any node: curl --socks5-hostname 127.0.0.1:40513 http://ADDRESS/
                """.replace("ADDRESS", ADDRESS) + ports + "\n");
    }

    @Test
    void thePostQuantumAddressIsListedOnRequest() {
        node.on("GET services", 200, """
                {"socks":"","items":[{"id":"0123456789abcdef","address":"%s","postQuantumAddress":"pq-key.%1$s",
                  "port":80,"clients":[],"state":"reachable","targetHost":""}]}""".formatted(ADDRESS));

        assertThat(expose().out()).contains(ADDRESS).doesNotContain("pq-key");
        assertThat(expose("--post-quantum").out()).contains("pq-key." + ADDRESS);
        assertThat(expose("8080", "--public", "--post-quantum").err()).contains("only a hidden service");
    }

    @Test
    void whoeverIsAllowedIsNamedOrEveryone() {
        String changed = "{\"address\":\"%s\",\"port\":80,\"clients\":[]}".formatted(ADDRESS);
        node.on("PUT services/0123456789abcdef/clients", 200, changed);
        Ran ran = expose("--allow", " 0123456789abcdef\n");
        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(asked()).containsExactly("PUT services/0123456789abcdef/clients {\"clients\":[]}");
        assertThat(ran.out()).contains("open to everyone");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--client K",
                "8080 --allow K",
                "8080 --remove 0123456789abcdef",
                "--allow 0123456789abcdef --remove 0123456789abcdef",
                "8080 --public --client K",
                "--as 22",
                "--public",
                "--allow= --client K",
                "--remove=",
                "--client-key="
            })
    void whatWouldBeDoneInPartIsRefused(String arguments) {
        Ran ran = expose(arguments.split(" "));
        assertThat(ran.status()).as(ran.out()).isEqualTo(ExitCode.USAGE);
        assertThat(ran.err()).startsWith("error: ");
        assertThat(node.calls()).isEmpty();
    }
}
