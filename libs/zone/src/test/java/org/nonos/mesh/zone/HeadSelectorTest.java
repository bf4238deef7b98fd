package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.zone.TestZone.ADDRESS;
import static org.nonos.mesh.zone.TestZone.DAY;
import static org.nonos.mesh.zone.TestZone.KEY;
import static org.nonos.mesh.zone.TestZone.NOW;
import static org.nonos.mesh.zone.TestZone.REALM;
import static org.nonos.mesh.zone.TestZone.TERMS;
import static org.nonos.mesh.zone.TestZone.assertRefused;
import static org.nonos.mesh.zone.TestZone.ok;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.layer.Realm;

class HeadSelectorTest {

    private static final ZoneHead FIRST = TestZone.publish(KEY, null, "first", NOW);
    private static final ZoneHead SECOND = TestZone.publish(KEY, FIRST, "second", NOW);

    private final Random random = new Random(1);

    private static HeadSelector after(ZoneHead... answers) {
        HeadSelector selector = new HeadSelector(ZoneLink.to(ADDRESS), REALM, Optional.empty());
        Arrays.stream(answers).forEach(head -> selector.offer(head, NOW));
        return selector;
    }

    @Test
    void aRestartedReaderDoesNotGoBack() {
        byte[] stored = after(FIRST, SECOND, FIRST).highest().orElseThrow().encode();
        HeadSelector restarted = new HeadSelector(
                ZoneLink.to(ADDRESS), REALM, ZoneHead.decode(stored).asOptional());
        assertThat(restarted.offer(FIRST, NOW)).isFalse();
        assertThat(restarted.isConfirmed()).isFalse();
        assertThat(ok(restarted.content(NOW))).isEqualTo(TestZone.content("second"));
        assertThat(restarted.offer(SECOND, NOW)).isFalse();
        assertThat(restarted.isConfirmed()).isTrue();
    }

    @Test
    void minProtectsAFirstVisit() {
        HeadSelector selector =
                new HeadSelector(ok(ZoneLink.parse(ADDRESS.secretText() + "?min=1.2")), REALM, Optional.empty());
        selector.offer(FIRST, NOW);
        assertRefused(selector.content(NOW), "outdated");
        assertThat(selector.offer(SECOND, NOW)).isTrue();
        assertThat(ok(selector.content(NOW))).isEqualTo(TestZone.content("second"));
    }

    @Test
    void bothSidesOfAPartitionChooseTheSameHead() {
        ZoneHead rival = TestZone.publish(KEY, FIRST, "rival", NOW);
        assertThat(ok(after(SECOND, rival).content(NOW)))
                .isEqualTo(ok(after(rival, SECOND).content(NOW)));
    }

    @Test
    void aReplayRevivesNeitherAWithdrawnNorAnExpiredZone() {
        ZoneHead withdrawal = ok(KEY.withdraw(FIRST, NOW, random));
        assertRefused(after(withdrawal, FIRST).content(NOW), "withdrawn");
        assertRefused(after(withdrawal).content(NOW + 100 * DAY), "withdrawn");

        HeadSelector selector = after(SECOND, ok(KEY.renew(FIRST, TERMS, NOW + DAY, random)));
        assertThat(selector.content(NOW + 7 * DAY - 1).isOk()).isTrue();
        assertRefused(selector.content(NOW + 7 * DAY), "expired");
    }

    @Test
    void headsOfOtherZonesAndRealmsAreIgnored() {
        ZoneHead otherZone = TestZone.publish(RootKey.generate(random).newWorkingKey(9, random), null, "a", NOW);
        ZoneHead otherRealm =
                ok(KEY.renew(FIRST, new HeadSettings(new Realm("other"), DAY, 0, List.of()), NOW, random));
        assertRefused(after(otherZone, otherRealm).content(NOW), "unreachable");
    }

    @Test
    void aHeadMayBeADayAhead() {
        assertThat(after(TestZone.publish(KEY, FIRST, "a", NOW + DAY))
                        .content(NOW)
                        .isOk())
                .isTrue();
        ZoneHead future = TestZone.publish(KEY, FIRST, "a", NOW + DAY + 1);
        assertRefused(after(future).content(NOW), "future-head");
        assertThat(after(future, FIRST).highest()).contains(FIRST);
    }
}
