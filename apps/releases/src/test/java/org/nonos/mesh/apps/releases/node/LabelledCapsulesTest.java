package org.nonos.mesh.apps.releases.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.node.WithMesh;
import org.nonos.mesh.apps.sharing.zone.owner.CapsuleCopies;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules.Holders;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.Label;

/** Each label owns the copy of its capsule, and the owner hears of labels whose capsule nobody offers. */
class LabelledCapsulesTest extends WithMesh {
    private static final Bytes32 OLD = Hashes.sha256(FIRST);
    private static final Bytes32 NEW = Hashes.sha256(SECOND);
    private static final MoveOptions ANY_CAPSULE = new MoveOptions(Optional.empty(), false, false, true);
    private static final String STABLE = "label:stable.shop";

    private static final class FakeCopies implements CapsuleCopies {
        final Map<String, Set<Bytes32>> claims = new HashMap<>();
        Offer offer = Offer.OWN;
        boolean away;

        private void answer() {
            if (away) {
                throw new ZoneFailure(ZoneFailure.Reason.UNREACHABLE, "The state layer is away.");
            }
        }

        @Override
        public Set<String> owners() {
            answer();
            return Set.copyOf(claims.keySet());
        }

        @Override
        public void claim(String name, Set<Bytes32> needed) {
            answer();
            claims.put(name, needed);
            claims.values().removeIf(Set::isEmpty);
        }

        @Override
        public Offer offerOf(Bytes32 capsule) {
            answer();
            return offer;
        }
    }

    private final FakeCopies copies = new FakeCopies();
    private LabelledCapsules capsules;
    private OwnerService service;
    private ReleaseService releases;

    @BeforeEach
    void restart() {
        owner.restart();
        capsules = new LabelledCapsules(owner.context, owner.network, owner.roles.owned(), copies);
        service = new OwnerService(owner.roles, capsules);
        releases = new ReleaseService(owner.context, owner.roles, service, owner.storage.keys(), new MemoryCapsules());
    }

    private OwnerService.LabelChange set(String label, Bytes32 capsule) {
        return releases.setLabel("shop", new Label(label), capsule.hex(), ANY_CAPSULE);
    }

    private Holders holdersAfter(long millis) {
        mesh.advance(millis);
        capsules.tick();
        return Objects.requireNonNull(service.show("shop").labels().holders().get(new Label("stable")));
    }

    @Test
    void theOwnersAreUpToDateWhenEachCommandReturns() {
        assertThat(set("stable", OLD).created()).isTrue();
        assertThat(set("canary", NEW).created()).isFalse();
        assertThat(copies.claims).isEqualTo(Map.of(STABLE, Set.of(OLD), "label:canary.shop", Set.of(NEW)));

        set("stable", NEW);
        releases.removeLabel("shop", new Label("canary"));
        assertThat(copies.claims).isEqualTo(Map.of(STABLE, Set.of(NEW)));

        service.rotate("shop", Optional.empty(), ZoneRecovery.Choice.NONE);
        assertThat(copies.claims).isEqualTo(Map.of(STABLE, Set.of(NEW)));

        releases.setLabel("shop", new Label("stable"), owner.id.onionAddress().text(), MoveOptions.DEFAULT);
        assertThat(copies.claims).isEmpty();

        set("stable", OLD);
        service.withdraw("shop");
        assertThat(copies.claims).isEmpty();
    }

    @Test
    void aStartAddsMissingOwnersAndEndsOnlyThoseOfLabelsThatAreGone() {
        owner.setLabel("shop", "stable", OLD.hex());
        copies.claims.putAll(Map.of("label:gone.shop", Set.of(NEW), "follow:stable.other", Set.of(NEW)));

        restart();
        capsules.tick();

        assertThat(copies.claims).isEqualTo(Map.of(STABLE, Set.of(OLD), "follow:stable.other", Set.of(NEW)));
    }

    @Test
    void ownersThatTheCapsuleStoreHasLostComeBack() {
        set("stable", OLD);
        capsules.tick();
        copies.claims.clear();

        mesh.advance(Intervals.MINUTE);
        capsules.tick();

        assertThat(copies.claims).containsOnlyKeys(STABLE);
    }

    @Test
    void aLabelIsNotCalledProtectedWhileTheCapsuleStoreIsAway() {
        set("stable", OLD);
        copies.away = true;
        assertThat(set("stable", NEW).view().labels().isProtected()).isFalse();
        capsules.tick();

        copies.away = false;
        mesh.advance(5 * Intervals.SECOND);
        capsules.tick();

        assertThat(copies.claims).isEqualTo(Map.of(STABLE, Set.of(NEW)));
        assertThat(service.show("shop").labels().isProtected()).isTrue();
    }

    @Test
    void whileAnUpdateWaitsTheCapsuleThatReadersStillGetIsKeptToo() {
        mirror.invite(owner, 10 * MB);
        owner.share("shop", FIRST);
        owner.combine("shop");
        set("stable", OLD);
        mirror.online = false;
        owner.share("shop", SECOND);

        assertThat(set("stable", NEW).view().labels().undelivered()).isTrue();
        assertThat(copies.claims).isEqualTo(Map.of(STABLE, Set.of(OLD, NEW)));
    }

    @Test
    void aZoneWithoutAMirrorCanBeRotatedAmongManyDirectories() {
        IntStream.range(0, 8).forEach(_ -> mesh.add());
        set("stable", OLD);

        service.rotate("shop", Optional.empty(), ZoneRecovery.Choice.NONE);

        assertThat(owner.owned("shop").head().version().epoch()).isEqualTo(2);
    }

    @Test
    void whatThisNodeWroteIsKeptUntilItAdoptsAnotherWritersVersion() {
        set("stable", OLD);
        reader.rotate(service.rootKey("shop"), "taken", ZoneRecovery.Choice.ADOPT);
        reader.setLabel("taken", "stable", NEW.hex());
        mesh.advance(2, Intervals.DAY);
        capsules.tick();
        assertThat(copies.claims).isEqualTo(Map.of(STABLE, Set.of(OLD, NEW)));

        service.adopt("shop");

        assertThat(copies.claims).isEqualTo(Map.of(STABLE, Set.of(NEW)));
    }

    @Test
    void aCapsuleWithoutOffersIsReportedOnlyAfterTenMinutesInTheMesh() {
        set("stable", OLD);
        copies.offer = CapsuleCopies.Offer.NONE;
        owner.unlinked = true;
        restart();
        assertThat(holdersAfter(0)).isEqualTo(Holders.UNHEARD);
        assertThat(holdersAfter(Intervals.HOUR)).isEqualTo(Holders.UNHEARD);

        owner.unlinked = false;
        assertThat(holdersAfter(0)).isEqualTo(Holders.UNHEARD);
        assertThat(holdersAfter(9 * Intervals.MINUTE)).isEqualTo(Holders.UNHEARD);
        assertThat(capsules.hasUnheld()).isFalse();
        assertThat(holdersAfter(Intervals.MINUTE)).isEqualTo(Holders.NONE);
        assertThat(capsules.hasUnheld()).isTrue();

        copies.offer = CapsuleCopies.Offer.FOREIGN;
        assertThat(holdersAfter(0)).isEqualTo(Holders.OTHERS);
        assertThat(capsules.hasUnheld()).isFalse();
    }

    @Test
    void anotherPublisherGetsTheTimeToRenewItsOffer() {
        copies.offer = CapsuleCopies.Offer.ONLY_PUBLISHER;
        set("stable", OLD);

        assertThat(holdersAfter(12 * Intervals.HOUR)).isEqualTo(Holders.UNHEARD);
        assertThat(holdersAfter(Intervals.HOUR)).isEqualTo(Holders.NONE);
    }
}
