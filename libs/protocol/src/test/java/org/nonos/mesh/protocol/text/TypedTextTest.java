package org.nonos.mesh.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTextTest {

    private static final String WORD = "nonos-mesh:1:abcdefghijkl234567";

    @Test
    void aWordSurvivesWhatMailAndChatDoToIt() {
        long seed = 20261219;
        Random random = new Random(seed);
        List<String> around =
                List.of("\"", "“", "'", "<", "(", " ", "\u00a0", "\u200b", "\ufeff", "\r\n", "\t", "`", "„");
        List<String> after =
                List.of("\"", "”", "'", ">", ")", " ", "\u00a0", "\u200b", ".", ",", ";", "\r\n", "`", "“");
        for (int run = 0; run < 2_000; run++) {
            int cut = 1 + random.nextInt(WORD.length() - 1);
            String wrapped =
                    WORD.substring(0, cut) + pick(random, List.of("", "\n", "\r\n> ", "\n> > ")) + WORD.substring(cut);
            String pasted = "> " + pick(random, around) + pick(random, around) + wrapped + pick(random, after)
                    + pick(random, after);
            assertThat(TypedText.word(pasted))
                    .as("seed %d, run %d: %s", seed, run, pasted)
                    .isEqualTo(WORD);
        }
    }

    private static String pick(Random random, List<String> from) {
        return from.get(random.nextInt(from.size()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"my orchard", " my orchard ", "\"my orchard\"", "'my orchard' ", "\u00a0my orchard\u00a0\r\n"})
    void aLineKeepsItsInnerSpaceOnly(String typed) {
        assertThat(TypedText.line(typed)).isEqualTo("my orchard");
    }

    @ParameterizedTest
    @ValueSource(strings = {"it's", "\"a\" and \"b\"", "x", "\"", "", "5' 3\""})
    void quotesThatBelongToALineStay(String typed) {
        assertThat(TypedText.line(typed)).isEqualTo(typed);
    }

    @Test
    void theNearestNameIsFoundWhateverItsCaseAndDots() {
        List<String> known = List.of("mesh.realm", "mesh.data-dir", "clients");
        assertThat(Spelling.nearest("MESH_RAELM", known, 2)).contains("mesh.realm");
        assertThat(Spelling.nearest("Clients", known, 2)).contains("clients");
        assertThat(Spelling.nearest("colour", known, 2)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "caf\u00e9 fix-it",
                "cafe\u0301 fix-it",
                "cafe\u200b\u0301 fix-it",
                "caf\u00e9\u00a0fix-it",
                "caf\u00e9\u202ffix-it",
                "caf\u00e9\u3000fix-it",
                "caf\u00e9\tfix-it",
                "caf\u00e9\u2800fix-it",
                "ca\u00adf\u00e9 f\u200dix-it",
                "\u3164 caf\u00e9\ufe0f fix-it\u2060",
                "caf\u00e9 \ufb01x\u2011it",
                "caf\u00e9 \u200efix\udb40\udc20-it"
            })
    void namesThatLookTheSameHaveOneSpelling(String typed) {
        assertThat(TypedText.name(typed)).isEqualTo("caf\u00e9 fix-it");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Home  2",
                "m\u00b2",
                "\u201chome\u201d",
                "\u0645\u06cc\u200c\u0631\u0648\u0645",
                "\ud83d\udc69\u200d\ud83d\udcbb"
            })
    void whatCanBeSeenInANameStays(String typed) {
        assertThat(TypedText.name(typed)).isEqualTo(typed);
    }
}
