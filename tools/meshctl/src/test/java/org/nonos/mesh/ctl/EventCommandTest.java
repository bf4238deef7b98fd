package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.client.ExitCode;

class EventCommandTest extends WithFakeNode {

    @Test
    void theWordsAreOneText() {
        node.on("POST operator-events", 201, "{\"issuer\":\"abc.mesh\"}");
        Ran ran = Ran.of("event", "send", "--data", data.toString(), "back", "soon", "--attribute", "when=a=b");
        assertThat(ran.out()).as(ran.err()).contains("sent as abc.mesh");
        assertThat(node.calls().getFirst().text())
                .isEqualTo("{\"type\":\"notice\",\"text\":\"back soon\",\"attributes\":{\"when\":\"a=b\"}}");
    }

    @Test
    void withoutATextNothingIsSent() {
        assertThat(Ran.of("event", "send", "--data", data.toString()).status()).isEqualTo(ExitCode.USAGE);
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void aStrangersTextStaysInItsRow() {
        node.on("GET operator-events?limit=200", 200, """
                {"items":[{"issuer":"abc","atMillis":1500,"type":"a\\u202eb","text":"c\\u2028d","attributes":{"k":"v"}}]}""");
        assertThat(Ran.of("event", "list", "--data", data.toString()).out())
                .containsPattern("1970-01-01T00:00:01Z +abc +a\\?b +c\\?d \\[k=v]");
    }
}
