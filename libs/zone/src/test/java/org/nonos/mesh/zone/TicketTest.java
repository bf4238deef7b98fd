package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Hashes;

class TicketTest {
    private static final String TEXT =
            Ticket.generate(new NodeId(Hashes.sha256()), new Random(1)).secretText();

    @Test
    void aTicketIsFoundAsPasted() {
        assertThat(List.of(
                        TEXT,
                        "Here: “" + TEXT + "”.",
                        TEXT.toUpperCase(Locale.ROOT),
                        TEXT + "\nwhoever runs it",
                        TEXT.replaceAll(".{40}", "$0=\r\n> ")))
                .allSatisfy(
                        pasted -> assertThat(Ticket.parse(pasted).asOptional().map(Ticket::secretText))
                                .contains(TEXT));
    }

    @Test
    void anyWrongOrMissingCharacterIsNoticed() {
        for (int at = "mesh-ticket:".length(); at < TEXT.length(); at++) {
            assertThat(Ticket.parse(TEXT.substring(0, at)).refusalCode()).isEqualTo("mistyped");
            assertThat(Ticket.parse(TEXT.substring(0, at)
                                    + (TEXT.charAt(at) == 'a' ? 'b' : 'a')
                                    + TEXT.substring(at + 1))
                            .refusalCode())
                    .isEqualTo("mistyped");
        }
    }
}
