package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.zone.TestZone.ADDRESS;
import static org.nonos.mesh.zone.TestZone.KEY;
import static org.nonos.mesh.zone.TestZone.NOW;
import static org.nonos.mesh.zone.TestZone.ROOT;
import static org.nonos.mesh.zone.TestZone.assertRefused;
import static org.nonos.mesh.zone.TestZone.ok;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.discovery.TypedEndpoints;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.simulation.sample.SampleRecords;

class ZoneLinkTest {

    private static final String DIGITS = ADDRESS.secretText();
    private static final ZoneLink PLAIN = ZoneLink.to(ADDRESS);
    private static final ZoneLink FILE = PLAIN.withPath("May/größe (1).jpg");
    private static final ZoneLink FULL = new ZoneLink(
            ADDRESS,
            "a/b.txt",
            new ZoneVersion(2, 17),
            List.of(TestZone.node(1), TestZone.node(2)),
            Optional.of(invitation()));

    private static final ZoneLink INVITING =
            new ZoneLink(ADDRESS, "", ZoneVersion.FIRST, FULL.mirrors(), FULL.invitation());

    private static String invitation() {
        IdentityKey key = new IdentityKey(new byte[32]);
        NodeFacts facts = SampleRecords.nodeFacts(key.nodeId())
                .realmTag(-1)
                .endpoints(TypedEndpoints.read(List.of("192.0.2.1"), 40_511)
                        .asOptional()
                        .orElseThrow())
                .bandwidthClass(255)
                .build();
        return new Invitation(NodeRecord.sign(facts, new Stamp(7, NOW, 3_600), null, key), NOW).uri(key);
    }

    private static String wrap(String text, int width, String lineBreak) {
        return text.replaceAll("(.{" + width + "})(?=.)", "$1" + lineBreak);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@",
                "  @\r\n",
                "\ufeff@\u200b",
                "\"@\"",
                "„@“",
                "« @ »",
                "<@>",
                "`@`",
                "**@**",
                "@.",
                "(see @), thanks",
                "Did you get '@'?",
                "Did you get @?",
                "It is on the mesh: @ Enjoy!",
                "[photos](@)",
                "[@](@)",
                "<@|photos>",
                "<a href=\"@\">@</a>",
                "Hi,\n\n@\nAlice",
                "> > @\n> >\n> > 2 more follow",
                "@\nSee you",
                "链接：@。"
            })
    void aLinkIsFoundInWhatSurroundsIt(String template) {
        for (ZoneLink link : List.of(PLAIN, FILE, FULL, INVITING)) {
            String text = template.replace("@", link.secretText());
            assertThat(ZoneLink.parse(text)).as(text).isEqualTo(Decoded.ok(link));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", " \r\n>> "})
    void aLinkSurvivesWrappingByMail(String lineBreak) {
        for (int width = 60; width <= 90; width++) {
            for (ZoneLink link : List.of(PLAIN, FILE, FULL, INVITING)) {
                String wrapped = wrap(link.secretText(), width, lineBreak);
                assertThat(ZoneLink.parse(wrapped)).as(wrapped).isEqualTo(Decoded.ok(link));
                assertThat(ZoneLink.parse("Get <" + wrapped + "> now"))
                        .as(wrapped)
                        .isEqualTo(Decoded.ok(link));
            }
            assertThat(ok(ZoneLink.parse("Get " + wrap(FULL.secretText(), width, lineBreak) + " now")))
                    .isEqualTo(FULL);
        }
    }

    @Test
    void aLinkHasNoCharacterThatAShellInterprets() {
        assertThat(List.of(PLAIN, FULL, INVITING))
                .allSatisfy(it -> assertThat(it.secretText()).matches("[a-z0-9:+/.=]+"));
    }

    @Test
    void linksOfEarlierReleasesAreRead() {
        String old =
                "mesh:" + DIGITS + "/a/b.txt?min=2.17&at=" + TestZone.node(1).key() + "&at="
                        + TestZone.node(2).key() + "&invite=" + invitation().substring(Invitation.PREFIX.length());
        assertThat(List.of(old, old.replace("&", "&amp;"), wrap(old.replace("=", "=3D"), 75, "=\r\n")))
                .allSatisfy(it -> assertThat(ok(ZoneLink.parse(it))).isEqualTo(FULL));
    }

    @Test
    void aPublishedLinkThatRepeatsItsInviterAsAContactIsReadWithoutIt() {
        NodeFacts inviter = INVITING.inviter().orElseThrow().record().facts();
        Contact repeated = Contact.of(
                        inviter.nodeId(),
                        inviter.realmTag(),
                        Optional.empty(),
                        Contact.forStrangers(INVITING.endpoints()))
                .orElseThrow();
        String published = INVITING.plus(List.of(repeated)).secretText();

        assertThat(published).contains("+");
        assertThat(INVITING.secretText()).doesNotContain("+");
        assertThat(ok(ZoneLink.parse(published))).isEqualTo(INVITING);
    }

    @Test
    void aMinimumVersionFollowsTwoSlashesOrInABrowserAQuestionMark() {
        ZoneLink rotated = FULL.withPath("");
        assertThat(rotated.secretText()).startsWith(PLAIN.secretText() + "//min=2.17:");
        String web = new WebAddress("https://example.org/").secretText(rotated);
        assertThat(web).contains(DIGITS + "?min=2.17:");
        assertThat(ok(ZoneLink.parse(web))).isEqualTo(rotated);
    }

    @Test
    void encodingsOfMailHtmlAndQrCodesAreRead() {
        for (int width = 60; width <= 90; width++) {
            assertThat(ok(ZoneLink.parse(wrap(FULL.secretText().replace("=", "=3D"), width, "=\r\n"))))
                    .isEqualTo(FULL);
            assertThat(ok(ZoneLink.parse("Get " + wrap(FILE.secretText(), width, "=\r\n"))))
                    .isEqualTo(FILE);
        }

        assertThat(ok(ZoneLink.parse(FULL.withPath("").secretText().toUpperCase(Locale.ROOT))))
                .isEqualTo(FULL.withPath(""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@",
                "mesh://@/",
                "Mesh: @",
                "http://@.mesh/",
                "mesh:@?utm_source=chat",
                "mesh:@ enjoy",
                "mesh:@/ enjoy"
            })
    void otherFormsOfAnAddressAreRead(String template) {
        assertThat(ok(ZoneLink.parse(template.replace("@", DIGITS)))).isEqualTo(PLAIN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"my photo (1).jpg", "100%.txt", "a:min=2.1", "日本/a+b&c=d.txt", "it's #1 [live].mp3"})
    void aTypedPathNeedsNoEscapes(String path) {
        assertThat(ok(ZoneLink.parse("mesh:" + DIGITS + "/" + path)).path()).isEqualTo(path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etc...", "why?", " a\r\n", "%41", "\"<😀>\"", "a?min=9.9"})
    void anyPathSurvivesAsText(String path) {
        assertThat(ok(ZoneLink.parse("See " + PLAIN.withPath(path).secretText() + "."))
                        .path())
                .isEqualTo(path);
    }

    @Test
    void everyWrongCharacterIsReportedAsMistyped() {
        for (int at = 0; at < DIGITS.length(); at++) {
            for (int value = 0; value < 36; value++) {
                String typed = DIGITS.substring(0, at) + Character.forDigit(value, 36) + DIGITS.substring(at + 1);
                assertRefused(ZoneLink.parse("mesh:" + typed), typed.equals(DIGITS) ? "" : "mistyped");
            }
        }
        assertThat(ZoneLink.parse("mesh:aa0" + DIGITS.substring(3)).toString()).contains("character 3 ");
    }

    @ParameterizedTest
    @CsvSource({
        "mesh:@a, mistyped",
        "mesh:@/../a, bad-path",
        "mesh:@/%2e%2e, bad-path",
        "mesh:@//etc, bad-path",
        "mesh:@/%ff, bad-path",
        "mesh:@/a%00, bad-path",
        "mesh:@?mi, bad-parameter",
        "mesh:@//mi, bad-path",
        "mesh:@//min=3, bad-parameter",
        "mesh:@:at=abc, bad-parameter",
        "mesh:@?min=3, bad-parameter",
        "mesh:@?min=0.1, bad-parameter",
        "mesh:@?min=1.4294967296, bad-parameter",
        "mesh:@?at=abc, bad-parameter",
        "mesh:@?invite=jzhu4t, bad-parameter",
        "see mesh:@/a and mesh:@/b, several-links",
        "hello, not-a-link",
        "'', not-a-link"
    })
    void aBadLinkGetsAReasonWithoutTheSecret(String template, String code) {
        Decoded<ZoneLink> read = ZoneLink.parse(template.replace("@", DIGITS));
        assertRefused(read, code);
        assertThat(read.toString()).doesNotContain(DIGITS.substring(35, 45));
    }

    @Test
    void truncatedLinksAndOtherIdsAreToldApart() {
        assertRefused(ZoneLink.parse("mesh:" + DIGITS.substring(0, 50) + "…"), "cut-off");
        assertRefused(ZoneLink.parse(TestZone.node(1).onionAddress().text()), "other-kind");
        assertRefused(ZoneLink.parse("mesh:" + TestZone.node(1).key().hex()), "other-kind");
        assertRefused(ZoneLink.parse(invitation()), "other-kind");
        String postQuantum = ServiceAddress.of(TestZone.node(1).key())
                .boundTo(TestZone.node(2).key())
                .text();
        assertRefused(ZoneLink.parse(postQuantum), "other-kind");
        assertRefused(ZoneLink.parse(postQuantum.substring(1)), "bad-onion-address");
        assertRefused(ZoneLink.parse(PLAIN.secretText() + " ".repeat(70_000)), "oversized");
    }

    @Test
    void parametersAreBoundedAndTheHighestMinCounts() {
        String eight = IntStream.range(0, 8)
                .mapToObj(i -> "&at=" + TestZone.node(i).key())
                .collect(Collectors.joining("", PLAIN.secretText() + "?min=2.1&min=1.9", ""));
        assertThat(ok(ZoneLink.parse(eight)).min()).isEqualTo(new ZoneVersion(2, 1));
        assertRefused(ZoneLink.parse(eight + "&at=" + TestZone.node(8).key()), "bad-parameter");
    }

    @Test
    void noTextFormShowsASecretOrAFileName() {
        String shown = List.of(
                        ADDRESS,
                        ADDRESS.id(),
                        FULL,
                        ROOT,
                        KEY,
                        new LabelTarget.Zone(ADDRESS),
                        TestZone.content("marker"),
                        new Resolution.Pending(FULL, List.of(new Label(DIGITS))),
                        new LabelTarget.Service(ServiceAddress.of(Bytes32.ZERO)),
                        new Resolution.Target(new LabelTarget.Node(TestZone.node(1)), "marker"),
                        new ZoneEntry("marker", ZoneEntry.Kind.FILE, 1))
                .toString();
        assertThat(shown).doesNotContain("marker", FULL.path()).doesNotContainPattern("[a-z0-9]{16}");
    }
}
