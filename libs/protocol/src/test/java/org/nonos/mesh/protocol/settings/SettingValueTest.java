package org.nonos.mesh.protocol.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.settings.SettingValue.Kind;
import org.nonos.mesh.protocol.wire.Decoded;

class SettingValueTest {

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "NAME,\"orchard\",orchard",
                "NAME,'orchard' ,orchard",
                "NAME,orchard\u00a0 ,orchard",
                "NAME,\"orchard\" # our mesh,orchard",
                "NAME,\"club # 1\",club # 1",
                "NAME,« club # 1 » # ours,club # 1",
                "NAME,‘Anna’s’,Anna’s",
                "NAME,“a” and “b”,“a” and “b”",
                "NAME,’t huis,’t huis",
                "PATH,“/srv/my pass”,/srv/my pass",
                "WORD,„auto“,auto",
                "LIST,`“a”, « b »`,`a,b`",
                "LIST,`[“a”, ‘b’]`,`a,b`",
                "FLAG,‘true’,true",
                "WHOLE_NUMBER,“1m”,60",
                "NAME,club #1,club #1",
                "NAME,it's \"home\",it's \"home\"",
                "NAME,ku\u0308che,k\u00fcche",
                "PATH,\"/srv/my pass\",/srv/my pass",
                "WORD,127.0.0.1 # this machine,127.0.0.1",
                "LIST,`\"a\", \"b\"`,`a,b`",
                "LIST,`[\"a\", 'b']`,`a,b`",
                "LIST,`[::1]:5,[::2]:6`,`[::1]:5,[::2]:6`",
                "LIST,a:1 # the first,a:1",
                "FLAG,True # yes,True",
                "FLAG,,``",
                "WHOLE_NUMBER,,``",
                "WHOLE_NUMBER,30 # half a minute,30",
                "WHOLE_NUMBER,30s,30",
                "WHOLE_NUMBER,30 sec,30",
                "WHOLE_NUMBER,1m,60",
                "WHOLE_NUMBER,1 min.,60",
                "WHOLE_NUMBER,`30,0`,30",
                "WHOLE_NUMBER,30.0,30",
                "WHOLE_NUMBER,3_600,3600",
                "WHOLE_NUMBER,0x1e,0x1e",
                "NUMBER,`0,25`,0.25",
                "DURATION,30 sec,30000ms",
                "DURATION,7d,604800000ms",
                "DURATION,1.5h,5400000ms",
                "DURATION,2 weeks,1209600000ms",
                "DURATION,1M,60000ms",
                "DURATION,0s,0ms",
                "WHOLE_NUMBER,1.5h,5400",
                "WHOLE_NUMBER,1m30s,90",
                "DURATION,PT5M,PT5M",
                "WHOLE_NUMBER,${SECONDS:60},${SECONDS:60}",
            })
    void whatSurroundsAValueIsNotPartOfIt(Kind kind, String written, String meant) {
        assertThat(SettingValue.read("mesh.cycle-seconds", kind, written == null ? "" : written, _ -> false))
                .isEqualTo(Decoded.ok(meant));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "NAME, orchard # our mesh, has a # after its value",
                "NAME, ``, is empty",
                "NAME, k\ufffdche, characters that could not be decoded",
                "PATH, /nowhere/pass # the old one, has a # after its value",
                "FLAG, ja, `must be true or false, but is \"ja\"`",
                "WHOLE_NUMBER, half a minute, `must be a whole number of seconds, but is \"half a minute\"`",
                "WHOLE_NUMBER, 500ms, must be a whole number of seconds",
                "WHOLE_NUMBER, `60.000`, must be a whole number of seconds",
            })
    void whatIsNotUnderstoodIsRefusedWithWhatWouldBe(Kind kind, String written, String why) {
        Decoded<String> read = SettingValue.read("mesh.cycle-seconds", kind, written, _ -> false);
        assertThat(read)
                .isInstanceOfSatisfying(
                        Decoded.Refused.class,
                        refused -> assertThat(refused.detail()).contains(why));
    }

    @Test
    void aPlainNameStaysAsItIsWhateverStandsAroundIt() {
        long seed = 20261219;
        Random random = new Random(seed);
        List<String> around = List.of("", " ", "\t", "\u00a0", "\u200b", "\ufeff", "  ");
        for (int run = 0; run < 2_000; run++) {
            StringBuilder name = new StringBuilder("x");
            random.ints(random.nextInt(8), 0, 12).forEach(i -> name.append("aB9 -_.\u00fc漢'=/".charAt(i)));
            String plain = name.append('z').toString();
            String quote = List.of("", "\"").get(random.nextInt(2));
            String written = around.get(random.nextInt(around.size()))
                    + quote
                    + plain
                    + quote
                    + around.get(random.nextInt(around.size()));
            assertThat(SettingValue.read("mesh.realm", Kind.NAME, written, _ -> false))
                    .as("seed %d, run %d: %s", seed, run, written)
                    .isEqualTo(Decoded.ok(plain));
        }
    }
}
