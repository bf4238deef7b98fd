package org.nonos.mesh.gateway.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.About;
import org.nonos.mesh.protocol.link.Goodbye;
import org.nonos.mesh.protocol.link.LinkEnd;

class PresenceTableTest {
    private static final NodeId BOB = TestIdentities.key(2).nodeId();
    private static final List<String> ADDRESS = List.of("192.0.2.1:40511");
    private static final List<String> OWN = List.of("192.0.2.2:40511");

    private final List<Presence> changes = new ArrayList<>();
    private PresenceTable table = new PresenceTable(row -> changes.add(row.presence()));
    private long millis;

    @BeforeEach
    void link() {
        expect(Ground.NAMED);
        table.linkUp(BOB, ADDRESS, OWN, now());
    }

    private Clocks now() {
        return new Clocks(millis, 1_000 * millis);
    }

    private void expect(Ground... grounds) {
        table.expect(grounds.length == 0 ? Map.of() : Map.of(BOB, Set.of(grounds)), now());
    }

    private PresenceTable.Listed bob() {
        return table.list(now()).getFirst();
    }

    private void restart() {
        byte[] saved = table.saved();
        table = new PresenceTable(row -> changes.add(row.presence()));
        table.restore(saved, now());
        expect(Ground.NAMED);
    }

    private int dialsIn(long seconds) {
        int dials = 0;
        for (long second = 0; second < seconds; second++) {
            millis += 1_000;
            dials += table.takeDials(now()).size();
        }
        return dials;
    }

    @ParameterizedTest
    @CsvSource({
        "IDLE_TIMEOUT, OTHER, MISSING, 12",
        "PEER_CLOSED, OTHER, MISSING, 12",
        "PEER_SAID_GOODBYE, BANNED, MISSING, 12",
        "PEER_SAID_GOODBYE, STOPPING, STOPPED, 0",
        "PEER_SAID_GOODBYE, OTHER, UNLINKED, 0",
        "UNUSED, OTHER, UNLINKED, 0"
    })
    void onlyAMemberThatIsLostIsMissedAndDialled(LinkEnd end, Goodbye goodbye, Presence expected, int dials) {
        millis = 7_000;
        table.linkDown(BOB, end, goodbye, now());
        assertThat(bob().overdue()).isFalse();
        assertThat(dialsIn(60)).isEqualTo(dials);
        assertThat(bob().overdue()).isEqualTo(expected == Presence.MISSING);
        restart();
        assertThat(bob().row().presence()).isEqualTo(expected);
        assertThat(bob().row().sinceMillis()).isEqualTo(7_000);
        assertThat(changes).containsExactly(Presence.LINKED, expected);
    }

    @Test
    void thePauseBetweenDialsGrowsOnlyAfterAQuarterOfAnHourOrARefusal() {
        table.linkDown(BOB, LinkEnd.IDLE_TIMEOUT, Goodbye.OTHER, now());
        assertThat(dialsIn(600)).isEqualTo(600 / 5);
        table.dialFailed(BOB, LinkEnd.UNREACHABLE, now());
        assertThat(dialsIn(5)).isOne();
        table.dialFailed(BOB, LinkEnd.BANNED_BY_PEER, now());
        assertThat(dialsIn(59)).isZero();
        assertThat(bob().row().explanation()).isEqualTo("It has banned this node.");
        dialsIn(300);
        assertThat(dialsIn(86_400)).isEqualTo(86_400 / 300);
    }

    @Test
    void aMemberThatWasLinkedAtTheStopIsDialledAtTheStart() {
        table.heard(BOB, new About(60, "0.7.0"));
        table.linkDown(BOB, LinkEnd.SHUTTING_DOWN, Goodbye.OTHER, now());
        restart();
        assertThat(table.takeDials(now()))
                .containsExactly(new MemberRow(BOB, Presence.MISSING, 0, Optional.empty(), "0.7.0", ADDRESS, OWN));
    }

    @Test
    void aRetirementLastsUntilTheNextLink() {
        assertThat(table.retire(BOB, now())).isTrue();
        table.linkDown(BOB, LinkEnd.PEER_CLOSED, Goodbye.OTHER, now());
        restart();
        assertThat(dialsIn(60)).isZero();
        table.linkUp(BOB, ADDRESS, OWN, now());
        assertThat(changes).containsExactly(Presence.LINKED, Presence.RETIRED, Presence.LINKED);
        assertThat(table.retire(TestIdentities.key(3).nodeId(), now())).isFalse();
    }

    @Test
    void aMemberIsMissedAgainAfterItsBan() {
        expect(Ground.NAMED, Ground.BAN);
        table.linkDown(BOB, LinkEnd.BANNED, Goodbye.OTHER, now());
        assertThat(dialsIn(60)).isZero();
        expect(Ground.NAMED);
        assertThat(dialsIn(5)).isOne();
        assertThat(changes).containsExactly(Presence.LINKED, Presence.BANNED, Presence.MISSING);
    }

    @Test
    void aFormerMemberIsNeitherListedNorDialledAndIsSoonForgotten() {
        table.linkDown(BOB, LinkEnd.PEER_CLOSED, Goodbye.OTHER, now());
        expect();
        assertThat(table.list(now())).isEmpty();
        assertThat(dialsIn(PresenceTable.UNLISTED_MILLIS / 1_000 + 1)).isZero();
        expect();
        assertThat(table.saved()).isEmpty();
    }

    @Test
    void aFileThatIsCutOffYieldsNoHalfRow() {
        byte[] saved = table.saved();
        for (int length = 0; length < saved.length; length++) {
            PresenceTable other = new PresenceTable(_ -> {});
            other.restore(Arrays.copyOf(saved, length), now());
            assertThat(other.saved()).isEmpty();
        }
    }

    @Test
    void aDistantMemberCannotHaveThisNodeDialIntoItsOwnNetwork() {
        List<String> named = List.of("10.0.0.7:40511", "0.0.0.0:40511", "8.8.4.4:1");
        assertThat(MemberEndpoints.of(Optional.of(new Endpoint("8.8.8.8", 5555)), false, named))
                .containsExactly("8.8.8.8:40511", "8.8.4.4:1");
        assertThat(MemberEndpoints.of(Optional.of(new Endpoint("10.0.0.8", 5555)), true, named))
                .containsExactly("10.0.0.8:5555", "10.0.0.7:40511", "8.8.4.4:1");
    }

    @ParameterizedTest
    @CsvSource({"RETIRING, 0, RETIRED", "STOPPING, 86400, STOPPED", "BANNED, 86400, MISSING"})
    void onlyAGoodbyeForGoodRetiresAMember(Goodbye goodbye, long seconds, Presence expected) {
        table.linkDown(BOB, LinkEnd.PEER_SAID_GOODBYE, goodbye, now());
        millis = 1_000 * seconds;
        restart();

        assertThat(bob().row().presence()).isEqualTo(expected);
        assertThat(table.retired().contains(BOB)).isEqualTo(expected == Presence.RETIRED);
    }

    @Test
    void rootsCountAsDifferingOnlyAfterTwoMinutesWithoutAgreement() {
        table.rootsCompared(Set.of(BOB), now());
        millis = 100_000;
        table.rootsCompared(Set.of(), now());
        table.rootsCompared(Set.of(BOB), now());
        millis = 219_000;
        table.rootsCompared(Set.of(BOB), now());
        assertThat(bob().reason()).isEmpty();

        millis = 220_000;
        assertThat(bob().reason()).isEqualTo("roots-differ");
        table.linkDown(BOB, LinkEnd.PEER_CLOSED, Goodbye.OTHER, now());
        assertThat(bob().reason()).isEqualTo("peer-closed");
    }

    @Test
    void aTimeoutIsFollowedByADialAtOnceAndLostPacketsAreNamedWhileTheyLast() {
        table.linkDown(BOB, LinkEnd.IDLE_TIMEOUT, Goodbye.OTHER, now());
        assertThat(table.takeDials(now())).hasSize(1);

        table.dialFailed(BOB, LinkEnd.LARGE_PACKETS_LOST, now());
        assertThat(bob().explanation()).contains("drops large packets");
        assertThat(dialsIn(5)).isOne();
        table.dialFailed(BOB, LinkEnd.UNREACHABLE, now());
        assertThat(bob().explanation()).doesNotContain("large");
    }

    @Test
    void aNodeThatHasGotAMembersAddressLooksForItAtItsOwnFormerOne() {
        assertThat(MemberEndpoints.toRedial(bob().row(), OWN)).isEqualTo(ADDRESS);
        assertThat(MemberEndpoints.toRedial(bob().row(), List.of("192.0.2.9:40511")))
                .isEqualTo(ADDRESS);
        assertThat(MemberEndpoints.toRedial(bob().row(), ADDRESS)).isEqualTo(OWN);
    }
}
