package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.zone.ZoneHead;

/** What an owner and a follower send while nothing changes, and that they still notice when something does. */
class QuietTest extends WithMesh {
    private static final int DAYS = 30;

    private List<VirtualNode> inviteFive() {
        mesh.encodes = false;
        List<VirtualNode> mirrors = Stream.generate(mesh::add).limit(5).toList();
        IntStream.range(0, 6).forEach(_ -> mesh.add());
        mirrors.forEach(it -> it.invite(owner, MB));
        return mirrors;
    }

    private String settled() {
        String link = owner.share("blog", FIRST);
        mesh.advance(3, Intervals.MINUTE);
        mesh.advance(2, Intervals.HOUR);
        owner.sent.clear();
        return link;
    }

    /** Requests to one node within one visit share a circuit. */
    private static long takeCircuits(VirtualNode node) {
        long circuits =
                node.sent.stream().map(VirtualNetwork.Sent::to).distinct().count();
        node.sent.clear();
        return circuits;
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"false, 3.5", "true, 1.3"})
    void anIdleZoneWithFiveMirrorsCostsFewCircuitsAndIsRenewedEverywhere(boolean metered, double maxPerDay) {
        owner = mesh.add(new ZoneLimits(0, 0, 32, 64, true, MB, true, metered));
        List<VirtualNode> mirrors = inviteFive();
        String link = settled();
        long circuits = 0;
        long chunks = 0;
        for (int hour = 0; hour < 24 * DAYS; hour++) {
            mesh.advance(Intervals.HOUR);
            chunks += owner.sent.stream()
                    .filter(it -> it.kind() == ZoneRequest.GetChunk.class)
                    .count();
            circuits += takeCircuits(owner);
        }

        System.out.printf("metered %b: %d circuits and %d chunks in %d days%n", metered, circuits, chunks, DAYS);
        assertThat((double) circuits / DAYS).isBetween(maxPerDay / 2, maxPerDay);
        assertThat(mirrors)
                .allSatisfy(it -> assertThat(it.roles
                                .mirror()
                                .find(owner.owned(link).hash())
                                .orElseThrow()
                                .highest()
                                .signedAtMillis())
                        .isGreaterThan(mesh.nowMillis() - 8 * Intervals.DAY));
        owner.restart();
        mesh.advance(Intervals.MINUTE);
        assertThat(takeCircuits(owner)).as("after a start").isBetween(metered ? 0L : 1L, metered ? 0L : 2L);
        assertThat(owner.status(link).directories()).isGreaterThan(3);
    }

    @Test
    @Tag("slow")
    void aMirrorThatLeavesAndReturnsIsNoticedWithoutHourlyVisits() {
        VirtualNode leaving = inviteFive().getFirst();
        IntStream.range(0, 10).forEach(_ -> mesh.add());
        mesh.add();
        String link = settled();
        leaving.online = false;
        mesh.advance(6 * 12, 2 * Intervals.HOUR);
        owner.sent.clear();
        mesh.advance(24, Intervals.HOUR);

        assertThat(owner.owned(link).holders()).hasSize(4);
        assertThat(owner.status(link).warnings()).singleElement().asString().contains("cannot be reached");
        assertThat(owner.sent)
                .filteredOn(it -> !it.isolation().equals(Isolation.PUBLIC))
                .hasSizeLessThan(16);
        leaving.restart();
        mesh.advance(25, Intervals.HOUR);
        assertThat(owner.owned(link).holders()).hasSize(5);
        assertThat(owner.status(link).warnings()).isEmpty();
    }

    @Test
    void theOwnerStandsByUntilTheZoneIsSettledAndServesItAgainOnceItsMirrorIsGone() {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        assertThat(owner.services).hasSize(1);
        mesh.advance(Intervals.HOUR);
        assertThat(owner.services).isEmpty();

        mirror.online = false;
        mesh.advance(Intervals.DAY);
        assertThat(reader.get(link)).isEqualTo(FIRST);
    }

    private FoundZone recheck(String link) {
        return reader.roles
                .lookup()
                .find(reader.roles.resolver().linkOf(link), false, DirectChoice.CIRCUITS, LookupMode.RECHECK);
    }

    @Test
    void aFollowerAsksOneNodeUntilTheZoneChanges() {
        inviteFive();
        String link = settled();
        FoundZone first = recheck(link);
        assertThat(takeCircuits(reader)).isGreaterThan(5);
        assertThat(recheck(link)).isEqualTo(first);
        assertThat(takeCircuits(reader)).isEqualTo(1);

        owner.share("blog", SECOND);
        mesh.advance(Intervals.MINUTE);
        assertThat(reader.get(reader.roles.reads().open(recheck(link), "", false), 0, 0))
                .isEqualTo(SECOND);
        owner.roles.owner().withdraw(owner.owned(link));
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> recheck(link));
    }

    @ParameterizedTest
    @CsvSource({"9, false", "11, true"})
    void aFullLookupSoonAfterAnotherGetsTheHeadOnlyIfItHasChanged(int minutes, boolean sentAgain) {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        FoundZone first = follow(link);
        mesh.advance(minutes * Intervals.MINUTE);
        List<ZoneHead> sent = new CopyOnWriteArrayList<>();
        mirror.tamper = reply -> {
            if (reply instanceof ZoneReply.Head it) {
                it.head().ifPresent(sent::add);
            }
            return reply;
        };

        assertThat(follow(link).head()).isEqualTo(first.head());
        assertThat(sent.contains(first.head())).isEqualTo(sentAgain);
        owner.share("blog", SECOND);
        assertThat(follow(link).head()).isEqualTo(owner.owned(link).head());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyOnASlowLineALookupOutlastsTheLossOfEveryFirstRequest(boolean slow) {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        for (VirtualNode node : mesh.nodes.values()) {
            node.tamper = _ -> {
                node.tamper = UnaryOperator.identity();
                return null;
            };
        }
        reader.onSlowLine = slow;

        if (slow) {
            assertThat(follow(link).head()).isEqualTo(owner.owned(link).head());
        } else {
            assertFails(ZoneFailure.Reason.UNREACHABLE, () -> follow(link));
        }
    }

    @Test
    void aLookupOnASlowLineAsksNoMoreNodesThanItsQuorumNeeds() {
        inviteFive();
        String link = settled();
        follow(link);
        long onFastLine = takeCircuits(reader);
        reader.onSlowLine = true;

        assertThat(follow(link).head()).isEqualTo(owner.owned(link).head());
        assertThat(takeCircuits(reader)).isLessThan(onFastLine);
    }

    private FoundZone follow(String link) {
        return reader.roles
                .lookup()
                .find(reader.roles.resolver().linkOf(link), false, DirectChoice.CIRCUITS, LookupMode.FOLLOW);
    }

    @Test
    void aNodeThatHidesAVersionDelaysAFollowerByOneRound() {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        FoundZone first = recheck(link);
        owner.share("blog", SECOND);
        mesh.nodes.get(first.witnesses().getFirst()).tamper =
                _ -> new ZoneReply.Head(Optional.empty(), true, List.of());

        assertThat(recheck(link).head()).isEqualTo(first.head());
        assertThat(recheck(link).head()).isEqualTo(owner.owned(link).head());
    }
}
