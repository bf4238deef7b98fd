package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.zone.TestZone.ADDRESS;
import static org.nonos.mesh.zone.TestZone.assertRefused;
import static org.nonos.mesh.zone.TestZone.ok;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

class ResolutionTest {

    private static final ZoneAddress BOB = new ZoneAddress(TestZone.noise(36, 1));
    private static final ZoneLink ALICE =
            new ZoneLink(ADDRESS, "", new ZoneVersion(3, 4), List.of(TestZone.node(1)), Optional.empty());
    private static final LabelTarget GIT =
            new LabelTarget.Service(ServiceAddress.of(TestZone.node(2).key()));
    private static final LabelTarget APP =
            new LabelTarget.Capsule(TestZone.node(3).key());
    private static final LabelTarget HOME = new LabelTarget.Node(TestZone.node(4));
    private static final Map<String, ZoneLink> PETNAMES = Map.of("alice", ALICE, "may", ALICE.withPath("photos/may"));
    private static final Map<ZoneAddress, Map<Label, LabelTarget>> ZONES = Map.of(
            ADDRESS,
                    Map.of(
                            new Label("git"),
                            GIT,
                            new Label("bob"),
                            new LabelTarget.Zone(BOB),
                            new Label("me"),
                            new LabelTarget.Zone(ADDRESS)),
            BOB, Map.of(new Label("app"), APP, new Label("home"), HOME));

    private final List<ZoneLink> lookups = new ArrayList<>();

    private Decoded<Resolution> resolve(String name) {
        Decoded<Resolution> state =
                Resolution.start(name, petname -> Optional.ofNullable(PETNAMES.get(petname.text())));
        while (state instanceof Decoded.Ok<Resolution>(Resolution.Pending pending)) {
            lookups.add(pending.zone());
            state = ZoneContent.decode(
                            TestZone.labels(ZONES.get(pending.zone().address())).encodeSecret())
                    .then(pending::next);
        }
        return state;
    }

    @ParameterizedTest
    @ValueSource(strings = {"alice", " Alice\n", "“alice”", "alice.mesh", "alice.MESH.", "http://alice.mesh/"})
    void aPetnameNeedsNoLookup(String typed) {
        assertThat(ok(resolve(typed))).isEqualTo(new Resolution.Zone(ALICE));
        assertThat(lookups).isEmpty();
    }

    @Test
    void delegationRunsFromRightToLeftAndParametersStayWithTheirZone() {
        assertThat(ok(resolve("home.bob.alice"))).isEqualTo(new Resolution.Target(HOME, ""));
        assertThat(lookups).containsExactly(ALICE, ZoneLink.to(BOB));
        assertThat(ok(resolve("git." + ADDRESS.secretText() + ".mesh"))).isEqualTo(new Resolution.Target(GIT, ""));
        assertThat(ok(resolve("Get " + ALICE.secretText()))).isEqualTo(new Resolution.Zone(ALICE));
    }

    @Test
    void thePathBelongsToTheFinalTarget() {
        assertThat(ok(resolve("app.bob.alice/a b.txt"))).isEqualTo(new Resolution.Target(APP, "a b.txt"));
        assertThat(ok(resolve("may/1.jpg"))).isEqualTo(new Resolution.Zone(ALICE.withPath("photos/may/1.jpg")));
        assertThat(ok(resolve("bob.may/1.jpg")))
                .isEqualTo(new Resolution.Zone(ZoneLink.to(BOB).withPath("1.jpg")));
    }

    @Test
    void aLinkWithinAPathDoesNotReplaceTheName() {
        String path = ZoneLink.to(BOB).secretText();
        assertThat(ok(resolve("alice/" + path))).isEqualTo(new Resolution.Zone(ALICE.withPath(path)));
        assertRefused(resolve(BOB.secretText() + ".alice"), "unknown-label");
    }

    @Test
    void aNameTakesTheParametersOfALinkButCannotLowerItsMin() {
        assertThat(ok(resolve("alice?min=1.2"))).isEqualTo(new Resolution.Zone(ALICE));
        assertThat(ok(resolve("alice/a?min=4.1")))
                .isEqualTo(new Resolution.Zone(
                        new ZoneLink(ADDRESS, "a", new ZoneVersion(4, 1), ALICE.mirrors(), Optional.empty())));
        assertRefused(resolve("bob.alice?min=4.1"), "bad-parameter");
    }

    @Test
    void aCycleEndsAfterEightLookups() {
        assertThat(resolve("me.".repeat(8) + "alice").isOk()).isTrue();
        assertRefused(resolve("me.".repeat(9) + "alice"), "too-many-labels");
        assertThat(lookups).hasSize(8);
    }

    @ParameterizedTest
    @CsvSource({
        "bob, unknown-petname",
        "app.alice, unknown-label",
        "x.git.alice, not-a-zone",
        "git..alice, bad-label",
        "-a.alice, bad-label",
        "älice, bad-petname",
        "x.capsule.mesh, bad-petname",
        "may/../june, bad-path",
        "mesh:abc, cut-off"
    })
    void eachFailureHasItsReason(String name, String code) {
        assertRefused(resolve(name), code);
    }

    @Test
    void aPetnameCannotShadowAnAddress() {
        assertThat(Petname.parse("a".repeat(32)).isOk()).isTrue();
        assertRefused(Petname.parse("a".repeat(33)), "bad-petname");
        assertRefused(resolve("a".repeat(63)), "mistyped");
    }

    @Test
    void labelsOfUnknownKindsAreSkippedAndMalformedOnesRefused() {
        ByteWriter content = new ByteWriter()
                .bytes(TestZone.content("a").encodeSecret())
                .text("b")
                .u8(9)
                .var(new byte[5]);
        assertThat(ok(ZoneContent.decode(content.toArray()))).isEqualTo(TestZone.content("a"));
        assertRefused(
                ZoneContent.decode(content.text("b").u8(2).var(new byte[32]).toArray()), "bad-label");
        assertRefused(
                ZoneContent.decode(new ByteWriter()
                        .u16(0)
                        .text("a")
                        .u8(1)
                        .var(new byte[32])
                        .toArray()),
                "bad-label");
    }
}
