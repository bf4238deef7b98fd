package org.nonos.mesh.protocol.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.wire.Decoded;

class InvitationTextTest {

    private static final Invitation INVITATION = new Invitation(Samples.record(), Samples.NOW + 1000);
    private static final String URI = INVITATION.uri(Samples.KEY);
    private static final String OTHER = new Invitation(Samples.record(), Samples.NOW + 2000).uri(Samples.KEY);

    private static String refusal(String pasted) {
        return Invitation.parse(pasted) instanceof Decoded.Refused<Invitation>(String code, String detail)
                ? code + ": " + detail
                : "read";
    }

    private static String wrapped(int width, String lineBreak) {
        return URI.replaceAll("(.{" + width + "})", "$1" + lineBreak);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s\n",
                "<%s>",
                "“%s”",
                "\"%s\"",
                "\u00a0%s\u200b",
                "%s.",
                "here it is: %s",
                "Here it is:\n\n%s\n\nSee you there, Bob",
                "mesh join %s",
                "{\n  \"uri\" : \"%s\"\n}",
                "[%1$s](%1$s)",
                "<a href=\"%1$s\">%1$s</a>",
                "nonos-mesh:1: was cut off last time, now it is %s"
            })
    void anInvitationIsFoundInWhatStandsAroundIt(String around) {
        assertThat(Invitation.parse(around.formatted(URI)).asOptional()).contains(INVITATION);
    }

    @Test
    void mailMayWrapQuoteAndEncodeIt() {
        for (String lineBreak : new String[] {"\r\n", "\n> ", " \n> > ", "=\r\n", "=\n> ", "\n\t"}) {
            for (int width : new int[] {5, 64, 76}) {
                assertThat(Invitation.parse("> " + wrapped(width, lineBreak)).asOptional())
                        .as("%d characters, then %s", width, lineBreak)
                        .contains(INVITATION);
            }
        }
        assertThat(Invitation.parse(URI.replace(":", "%3A")).asOptional()).contains(INVITATION);
        assertThat(Invitation.parse("https://chat.example/?text=" + URI.replace(":", "%3a") + "&x=y")
                        .asOptional())
                .contains(INVITATION);
    }

    @Test
    void capitalsAndOtherDashesDoNotMatter() {
        assertThat(Invitation.parse(URI.toUpperCase(Locale.ROOT)).asOptional()).contains(INVITATION);
        assertThat(Invitation.parse("N" + URI.substring(1).replace('-', '\u2011'))
                        .asOptional())
                .contains(INVITATION);
    }

    /** A double click selects up to the colon. */
    @Test
    void thePrefixMayBeMissing() {
        assertThat(Invitation.parse(URI.substring(Invitation.PREFIX.length())).asOptional())
                .contains(INVITATION);
    }

    @Test
    void whatIsCutOffIsCalledThatWhereverItWasCut() {
        for (int length = Invitation.PREFIX.length() + 1; length < URI.length(); length++) {
            assertThat(refusal(URI.substring(0, length)))
                    .as("%d characters", length)
                    .isEqualTo("cut-off: it is cut off; copy all of it");
        }
        assertThat(refusal(URI.substring(0, 500) + "…")).startsWith("cut-off");
        assertThat(refusal(URI.substring(0, 500) + "\n\nSee you, Bob")).startsWith("cut-off");
        assertThat(refusal(URI.substring(0, 300) + URI.substring(376)))
                .as("without one of its lines")
                .startsWith("cut-off");
    }

    @Test
    void aCharacterThatIsWrongIsNamed() {
        assertThat(refusal(URI.substring(0, 100) + "0" + URI.substring(101)))
                .isEqualTo("bad-base32: character 88 after nonos-mesh:1: is not one of a-z, 2-7; copy it again");
        assertThat(refusal(URI.substring(0, 100) + (URI.charAt(100) == 'a' ? 'b' : 'a') + URI.substring(101)))
                .startsWith("bad-");
    }

    @Test
    void aNewerVersionIsNamed() {
        assertThat(refusal("nonos-mesh:2:" + URI.substring(Invitation.PREFIX.length())))
                .isEqualTo(
                        "unknown-version: it has format version 2, but this program only reads version 1; update this program");
        byte[] frame = Base32.decode(URI.substring(Invitation.PREFIX.length()))
                .asOptional()
                .orElseThrow();
        frame[4] = 3;
        assertThat(refusal(Invitation.PREFIX + Base32.encode(frame)))
                .startsWith("unknown-version: it has format version 3");
    }

    @Test
    void twoInvitationsAreNotChosenBetween() {
        assertThat(refusal(URI + "\n" + OTHER)).startsWith("several-invitations");
        assertThat(refusal(URI + "\n" + URI)).isEqualTo("read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hello", "nonos-mesh", "mesh://join/xyz", "nonos-mesh:x:"})
    void anotherTextIsNoInvitation(String text) {
        assertThat(refusal(text)).isEqualTo("not-an-invitation: an invitation begins with nonos-mesh:1:");
    }

    @Test
    void theTextIsBoundedBeforeItIsRead() {
        String room = " ".repeat(InvitationText.MAX_CHARS - URI.length());
        assertThat(refusal(room + URI)).isEqualTo("read");
        assertThat(refusal(room + " " + URI)).startsWith("oversized");
        assertThat(refusal(Invitation.PREFIX + "a".repeat(10_000))).startsWith("oversized");
    }

    @Test
    void nothingThatIsDoneToItMakesItAnotherOne() {
        long seed = 20_261_219;
        Random random = new Random(seed);
        for (int run = 0; run < 2_000; run++) {
            StringBuilder text = new StringBuilder(URI);
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                int at = random.nextInt(text.length());
                switch (random.nextInt(3)) {
                    case 0 -> text.deleteCharAt(at);
                    case 1 -> text.insert(at, (char) random.nextInt(0x250));
                    default -> text.setCharAt(at, "az27:%=>\n\u00a0.".charAt(random.nextInt(11)));
                }
            }
            assertThat(Invitation.parse(text.toString()).asOptional().orElse(INVITATION))
                    .as("seed %d, run %d", seed, run)
                    .isEqualTo(INVITATION);
        }
    }

    @Test
    void aTicketIsSentToItsOwnCommand() {
        assertThat(refusal("mesh-ticket:abcdefgh")).contains("mesh mirror use");
    }
}
