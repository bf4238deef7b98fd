package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.protocol.discovery.TypedEndpoints;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

class ContactTest {

    private static final String ONION = new OverlayEndpoint(OverlayEndpoint.Network.TOR, Hashes.sha256(), 40511)
            .endpoint()
            .text();
    private static final Contact FIRST = contact(1, "192.0.2.1:40511", "[2001:db8::1]:40511", ONION);
    private static final Contact SECOND = contact(2, "mirror.example:443");
    private static final ZoneLink BARE = ZoneLink.to(TestZone.ADDRESS);
    private static final ZoneLink LINK = BARE.plus(List.of(FIRST, SECOND));

    private static List<Endpoint> endpoints(String... texts) {
        return TypedEndpoints.read(List.of(texts), 1).asOptional().orElseThrow();
    }

    private static Contact contact(int node, String... texts) {
        return new Contact(TestZone.node(node), -2, Optional.of(Hashes.sha256()), endpoints(texts));
    }

    @Test
    void theBytesAreThoseOfTheSpecification() {
        String body = "53" + TestZone.node(1).key().hex() + "fffffffffffffffe"
                + Hashes.sha256().hex() + "04c00002019e3f";
        String checksum = Hashes.domain("contact-checksum", HexFormat.of().parseHex(body))
                .hex()
                .substring(0, 6);

        assertThat(HexFormat.of().formatHex(contact(1, "192.0.2.1:40511").encode()))
                .isEqualTo(body + checksum);
    }

    @Test
    void theLongestLinkWithOneMirrorHas300CharactersThatNoShellTreatsSpecially() {
        assertThat(BARE.plus(List.of(contact(1, "a".repeat(56) + ".example"))).secretText())
                .hasSize(300)
                .matches("[a-z2-7:+]+");
    }

    @Test
    void aLinkIsFoundAsPastedWhereverItIsWrapped() {
        ZoneLink full = new ZoneLink(
                TestZone.ADDRESS, "a+b", new ZoneVersion(2, 1), List.of(), Optional.empty(), LINK.contacts());
        for (ZoneLink link : List.of(LINK, full)) {
            String text = link.secretText();
            List<String> forms =
                    new ArrayList<>(List.of("See “" + text + "”.", "[it](" + text + ")", text + "\n\n+49 30 1234"));
            for (int width = 60; width < 80; width++) {
                forms.add("> " + text.replaceAll(".{" + width + "}", "$0\r\n> ") + "\r\nRegards");
            }
            assertThat(forms).allSatisfy(it -> assertThat(ZoneLink.parse(it)).isEqualTo(Decoded.ok(link)));
        }
        assertThat(ZoneLink.parse(LINK.secretText().toUpperCase(Locale.ROOT).replace("+", "%2B")))
                .isEqualTo(Decoded.ok(LINK));
        assertThat(ZoneLink.parse(LINK.secretText() + "/a+b?min=2.1")).isEqualTo(Decoded.ok(full));
        assertThat(ZoneLink.parse(BARE.secretText() + "\n+49 30 1234")).isEqualTo(Decoded.ok(BARE));
    }

    @Test
    void anyWrongOrMissingCharacterIsNoticed() {
        String text = BARE.plus(List.of(FIRST)).secretText();
        for (int at = text.indexOf('+') + 1; at < text.length(); at++) {
            assertThat(List.of(
                            text.substring(0, at),
                            text.substring(0, at) + (text.charAt(at) == 'a' ? 'b' : 'a') + text.substring(at + 1)))
                    .allSatisfy(
                            it -> assertThat(ZoneLink.parse(it).refusalCode()).isEqualTo("mistyped"));
        }
    }

    @Test
    void aLinkLeadsToAtMostThreeNodes() {
        List<Contact> many = IntStream.rangeClosed(1, 50)
                .mapToObj(node -> contact(node, "192.0.2." + node))
                .toList();

        assertThat(ZoneLink.parse(BARE.secretText() + ContactText.format(many))
                        .asOptional()
                        .map(ZoneLink::contacts))
                .contains(many.subList(0, 3));
    }

    @Test
    void aTicketBeginsWithItsReleasedFormAndTakesOnlyItsOwnMirrorsContact() {
        Ticket released = Ticket.generate(FIRST.node(), new Random(1));
        String text = released.with(FIRST).secretText();

        assertThat(text).startsWith(released.secretText() + "+");
        assertThat(Ticket.parse(text.replaceAll(".{50}", "$0=\r\n> ") + "\n+49 30 1234")
                        .asOptional()
                        .flatMap(Ticket::contact))
                .contains(FIRST);
        assertThat(Ticket.parse(released.secretText() + "\n+49 30 1234").isOk()).isTrue();
        assertThat(Ticket.parse(text.substring(0, text.length() - 1)).isOk()).isFalse();
        assertThat(Ticket.parse(released.with(SECOND).secretText()).isOk()).isFalse();
    }

    @Test
    void strangersGetOneAddressOfEachKindAndPrivateOnesOnlyAlone() {
        assertThat(Contact.forStrangers(endpoints(
                        "10.0.0.1", "192.0.2.1", "192.0.2.2", "gateway", "[2001:db8::1]", "a.b.svc.cluster.local")))
                .isEqualTo(endpoints("192.0.2.1", "[2001:db8::1]", "192.0.2.2"));
        assertThat(Reach.of(Contact.forStrangers(endpoints("172.17.0.2", "100.64.0.1", "[fd00::1]", "nas.local"))))
                .isEqualTo(Reach.LOCAL);
    }
}
