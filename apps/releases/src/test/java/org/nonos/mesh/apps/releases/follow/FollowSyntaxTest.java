package org.nonos.mesh.apps.releases.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.ListenAddress;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneLink;

class FollowSyntaxTest {

    private static final ZoneLink LINK =
            ZoneLink.to(RootKey.generate(new Random(1)).address());
    private static final String PROOF = "groth16:" + "ab".repeat(32) + "@1,2";

    /** The framework splits a setting at every comma. */
    private static List<FollowSpec> read(String setting) {
        return FollowSyntax.list(
                List.of(setting.replace("LINK", LINK.secretText()).split("\\s*,\\s*")),
                _ -> LINK.secretText() + "\r\n");
    }

    @ParameterizedTest
    @CsvSource({
        "8080,127.0.0.1:8080",
        "LocalHost:80,127.0.0.1:80",
        "*:80,0.0.0.0:80",
        "[::]:80,[::]:80",
        "http://10.0.0.1:80/,10.0.0.1:80"
    })
    void aPortIsOnLoopbackUnlessAnAddressIsGiven(String typed, String address) {
        FollowSpec spec = read("start stable.shop listen=" + typed).getFirst();

        assertThat(spec.listen().map(ListenAddress::text)).contains(address);
        assertThat(FollowSyntax.entry(spec.secretWords())).isEqualTo(spec);
    }

    @ParameterizedTest
    @CsvSource({
        "start a.b listen=:8080,0.0.0.0:8080",
        "start a.b listen=8080:80,IP address",
        "start a.b listen=65536,IP address",
        "seed a.b listen=80,only to start",
        "start a.b listen=80; start c.b listen=0.0.0.0:80,same port",
        "seed a.b folder=app,absolute",
        "seed a.b folder=/,absolute",
        "seed a.b folder=/a/../b,absolute",
        "seed a.b folder=/a/; seed c.b folder=/a/b,overlaps"
    })
    void mistakesInPortsAndFoldersAreExplained(String setting, String cause) {
        assertThatThrownBy(() -> read(setting)).hasMessageContaining(cause);
    }

    @Test
    void onlyTheSettingsCanNameAFolder() {
        assertThat(read("seed a.b folder=/releases//app/; seed c.b folder=/releases/app2")
                        .getFirst()
                        .folder())
                .contains("/releases/app");
        assertThatThrownBy(() -> FollowSyntax.entry(List.of("seed", "a.b", "folder=/etc")))
                .hasMessageContaining("only in the settings");
    }

    @ParameterizedTest
    @ValueSource(strings = {", ", ";", "\n", " ;\r\n\r\n"})
    void entriesKeepTheCommasOfTheirValues(String separator) {
        List<FollowSpec> specs =
                read("Start Stable.Shop link=LINK allow=random,clock require=" + PROOF + " delay=1m..1h" + separator
                        + "seed canary.shop link-file=shop direct live report report-as=web-1" + separator);

        assertThat(specs).hasSize(2).allSatisfy(spec -> {
            assertThat(spec.link()).contains(LINK);
            assertThat(spec.toString()).doesNotContain(LINK.address().secretText());
            assertThat(FollowSyntax.entry(spec.secretWords())).isEqualTo(spec);
        });
        assertThat(specs.getFirst().terms())
                .isEqualTo(new FollowSpec.Terms(true, false, false, List.of("clock", "random"), List.of(PROOF)));
        assertThat(specs.getFirst().delay()).isEqualTo(new FollowDelay(60_000, 3_600_000));
        assertThat(specs.getLast().terms().listed()).isTrue();
        assertThat(specs).extracting(FollowSpec::direct).containsExactly(false, true);
        assertThat(specs.getFirst().reportAs()).isEmpty();
        assertThat(specs.getLast().reportAs()).contains("web-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        strat a.b                       | (a.b): it needs the action
        LINK                            | it needs the action
        start LINK                      | LABEL.ZONE
        start a.b LINK                  | one word is not an option
        start a.b exec=reboot           | exec is not an option
        start a.b link=LINK/path        | whole zone
        start a.b link=mesh:abc         | (a.b)
        start a.b link=LINK link-file=x | either
        start a.b require=              | require is empty
        start a.b require=LINK          | (a.b)
        start a.b delay=10              | a delay must be
        start a.b delay=2m..1m          | shorter time first
        start a.b delay=1m delay=2m     | twice
        start a.b listed=false          | takes no value
        start a.b allow=network         | allow takes
        start a.b probe=health          | probe must be
        start a.b public                | only one entry
        seed a.b allow=clock            | only to start
            start a.b report                | hidden site cannot report
            start a.b direct                | hidden site cannot fetch directly
            seed a.b report-as=web          | only with report
            seed a.b report report-as=LINK  | 1 to 64 letters
        seed first.b                    | same name
        """)
    void aMistakeNamesItsEntryAndNoLink(String entry, String cause) {
        assertThatThrownBy(() -> read("start first.b public, " + entry))
                .hasMessageStartingWith("entry 2")
                .hasMessageContaining(cause)
                .hasMessageNotContaining(LINK.address().secretText().substring(0, 20));
    }

    @Test
    void theListHasALimit() {
        String full = IntStream.range(0, FollowTable.MAX_FOLLOWS)
                .mapToObj(it -> "seed a.b" + it)
                .collect(Collectors.joining(";"));

        assertThat(read("")).isEmpty();
        assertThat(read(full)).hasSize(FollowTable.MAX_FOLLOWS);
        assertThatThrownBy(() -> read(full + ";seed a.b")).hasMessageContaining("at most");
    }

    @Test
    void anEmptyLinkFileIsNamedAsTheCause() {
        assertThatThrownBy(() -> FollowSyntax.list(List.of("start a.b link-file=shop"), _ -> "\n"))
                .hasMessageContaining("link-file is empty");
    }

    @Test
    void aRequirementThatIsJoinedToAFolderIsRefused() {
        assertThatThrownBy(
                        () -> FollowSyntax.list(List.of("seed stable.shop folder=/srv/xrequire=approved:1"), it -> it))
                .hasMessageContaining("put a space");
    }

    @Test
    void aSeedMayAllowOutsideLinksAndASiteMayAlsoRunUnconfined() {
        List<FollowSpec> specs = FollowSyntax.list(
                List.of("seed a.b allow=outside-links folder=/a", "start c.d allow=clock", "unconfined"), it -> it);

        assertThat(specs).map(it -> it.terms().allowsOutsideLinks()).containsExactly(true, false);
        assertThat(specs.getLast().terms().allowed()).containsExactly("clock", "unconfined");
        assertThat(FollowSyntax.entry(specs.getFirst().secretWords()).terms())
                .isEqualTo(specs.getFirst().terms());
    }
}
