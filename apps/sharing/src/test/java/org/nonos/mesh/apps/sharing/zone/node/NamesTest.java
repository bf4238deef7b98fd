package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.directory.HeadDirectory;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.apps.sharing.zone.reader.NameLookup;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNode;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneVersion;
import org.springframework.util.FileSystemUtils;

class NamesTest extends WithMesh {

    @Test
    void namesResolveThroughPetnamesAndDelegation() {
        String capsule = Hashes.sha256(FIRST).hex();
        mirror.share("bob", SECOND);
        mirror.combine("bob");
        mirror.setLabel("bob", "code", capsule);
        owner.setLabel("me", "bob", mirror.roles.resolver().linkOf("bob").secretText());
        owner.setLabel("me", "home", owner.id.onionAddress().text());
        reader.roles.addName(new Petname("alice"), owner.roles.resolver().linkOf("me"), false);
        owner.online = false;
        reader.restart();
        assertThat(reader.get("bob.alice.mesh/f")).isEqualTo(SECOND);
        assertThat(TypedNames.secretText(reader.roles.typed().target("code.bob.alice")))
                .isEqualTo(capsule);
        assertThat(reader.roles.typed().target("home.alice")).isEqualTo(new LabelTarget.Node(owner.id));
        assertFails(ZoneFailure.Reason.UNKNOWN_NAME, () -> reader.get("carol.alice"));
        assertFails(
                ZoneFailure.Reason.CONFLICT,
                () -> reader.roles.addName(
                        new Petname("alice"), reader.roles.resolver().linkOf("bob.alice"), false));
    }

    @Test
    void aRestartedReaderDoesNotGoBackWhenEverybodyShowsAnOldHead() {
        String link = owner.share("blog", FIRST);
        ZoneReply old = new ZoneReply.Head(Optional.of(owner.owned(link).head()), false, List.of());
        owner.share("blog", SECOND);
        reader.get(link);
        reader.restart();
        mesh.nodes.values().forEach(node -> node.tamper = reply -> reply instanceof ZoneReply.Head ? old : reply);
        assertThat(reader.get(link)).isEqualTo(SECOND);
        assertThat(reader.open(link).zone().confirmed()).isFalse();
        assertFails(ZoneFailure.Reason.OUTDATED, () -> mirror.get(link + "?min=1.2"));
    }

    @Test
    void anInvitedMirrorOutvotesDirectoriesThatFreezeTheZone() {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        ZoneReply old = new ZoneReply.Head(Optional.of(owner.owned(link).head()), false, List.of());
        IntStream.range(0, 8).forEach(_ -> mesh.add());
        owner.share("blog", SECOND);
        mesh.nodes.values().stream().filter(node -> !node.equals(mirror)).forEach(node -> node.tamper = _ -> old);
        assertThat(reader.get(link)).isEqualTo(SECOND);
    }

    @Test
    void anOwnerRestoredFromABackupOfItsKeysBuildsOnTheNewestVersion() throws IOException {
        mirror.invite(owner, 10 * MB);
        String link = owner.share("blog", FIRST);
        FileSystemUtils.copyRecursively(owner.folder().resolve("zone-keys"), temp.resolve("backup"));
        byte[] newer = mesh.bytes(MB);
        owner.share("blog", newer);
        FileSystemUtils.deleteRecursively(owner.folder());
        FileSystemUtils.copyRecursively(temp.resolve("backup"), owner.folder().resolve("zone-keys"));
        owner.restart();

        assertThat(owner.context.clock().isConfirmed()).isTrue();
        // Cut off, it renews the old version.
        owner.partition = 1;
        mesh.advance(8 * Intervals.DAY);
        assertThat(owner.count(ZoneEvent.RENEWED)).isPositive();
        owner.partition = 0;
        mesh.advance(2, Intervals.HOUR);
        assertThat(owner.status(link).overtaken()).isTrue();
        assertThat(reader.get(link)).isEqualTo(newer);

        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.setLabel("blog", "self", link));
        owner.roles.owner().recovery().adopt(owner.owned(link));
        owner.setLabel("blog", "self", link);
        assertThat(mesh.add().get(link + "?min=1.3")).isEqualTo(newer);
        TreeMap<String, byte[]> more = new TreeMap<>(Map.of("f", newer, "perhaps-excluded", new byte[1]));
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("blog", more));
        owner.forces = true;
        owner.share("blog", more);
        assertThat(owner.owned(link).written().addedBytes()).isLessThan(MB / 10);
        assertThat(owner.status(link).overtaken()).isFalse();
    }

    @Test
    void eachSideOfAPartitionReadsItsCopyAndTheHighestWinsAfterwards() {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        owner.partition = 1;
        mesh.discover();
        owner.share("blog", SECOND);
        assertThat(owner.status(link).warnings()).anyMatch(it -> it.contains("cannot be reached"));
        assertThat(reader.get(link)).isEqualTo(FIRST);
        owner.partition = 0;
        mesh.advance(Intervals.MINUTE);
        owner.online = false;
        assertThat(reader.get(link)).isEqualTo(SECOND);
    }

    @Test
    void anOfflineRootTakesTheZoneBackFromAThief() {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        OwnedZone stolen = owner.owned(link);
        RootKey root = owner.roles.owned().root(stolen.hash());
        owner.roles.owned().forgetRoot(stolen.hash());
        assertThat(owner.folder().resolve("zone-keys/roots")).isEmptyDirectory();
        assertThat(owner.folder().resolve("zone-keys/copies/roots")).isEmptyDirectory();
        ZoneHead hostile = WorkingKey.decode(stolen.keyBytes())
                .then(key -> key.withdraw(stolen.head(), mesh.nowMillis(), mesh.random))
                .asOptional()
                .orElseThrow();
        Runnable thief = () -> mesh.nodes
                .values()
                .forEach(node -> node.roles.responder().answer(new ZoneRequest.PutHead(hostile, List.of())));
        thief.run();
        mesh.advance(Intervals.HOUR);
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
        assertThat(owner.status(link).overtaken()).isTrue();

        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> owner.rotate(root, "blog", ZoneRecovery.Choice.NONE));
        owner.rotate(root, "blog", ZoneRecovery.Choice.OVERWRITE);
        owner.online = false;
        thief.run();
        assertThat(reader.get(link + "?min=2.1")).isEqualTo(FIRST);
    }

    @Test
    void theRootMovesAZoneToAnotherMachineAndLocksTheOldOneOut() {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        RootKey root = owner.roles.owned().root(owner.owned(link).hash());
        VirtualNode next = mesh.add();
        assertFails(ZoneFailure.Reason.CONFLICT, () -> next.rotate(root, "moved", ZoneRecovery.Choice.NONE));
        next.rotate(root, "moved", ZoneRecovery.Choice.ADOPT);
        assertThat(next.status(link).state()).isEqualTo(ZoneStatus.State.MIRRORED);
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("blog", THIRD));
        assertThat(reader.get(link + "?min=2.1")).isEqualTo(FIRST);
        next.share("moved", SECOND);
        assertThat(reader.get(link)).isEqualTo(SECOND);
    }

    @Test
    void aNamedZoneIsRenewedAtItsMirrorWithoutANewRevision() {
        mirror.invite(owner, MB);
        String link = owner.share("blog", FIRST);
        mesh.advance(3, 40 * Intervals.DAY);
        owner.online = false;
        mesh.advance(89 * Intervals.DAY);
        assertThat(reader.get(link)).isEqualTo(FIRST);
        assertThat(owner.owned(link).head().version()).isEqualTo(ZoneVersion.FIRST);
        assertThat(owner.count(ZoneEvent.CHUNK_UPLOADED)).isOne();
    }

    @Test
    void directoriesHandHeadsToTheirSuccessors() {
        owner.setLabel("me", "home", owner.id.onionAddress().text());
        String link = owner.roles.resolver().linkOf("me").secretText();
        owner.online = false;
        VirtualNode newcomer = mesh.add();
        mesh.advance(Intervals.MINUTE);
        mirror.online = false;
        reader.online = false;
        assertThat(newcomer.open(link).zone().content().labels()).hasSize(1);
    }

    @Test
    void aDirectoryThatMissesTheHandoverGetsTheHeadAtTheDailyComparison() {
        Bytes32 zone = owner.owned(owner.share("blog", FIRST)).hash();
        mesh.add();
        mesh.add();
        owner.online = false;
        mesh.advance(Intervals.MINUTE);
        VirtualNode newcomer = mesh.add();
        newcomer.online = false;
        mesh.advance(Intervals.MINUTE);
        assertThat(newcomer.roles.directory().find(zone)).isEmpty();

        newcomer.online = true;
        mesh.advance(24, Intervals.HOUR);

        assertThat(newcomer.roles.directory().find(zone)).isPresent();
    }

    @Test
    void aDirectoryThatReturnsCausesNoSecondHandover() {
        owner.share("blog", FIRST);
        mesh.advance(Intervals.MINUTE);
        mirror.sent.clear();

        for (int partition : new int[] {1, 0}) {
            reader.partition = partition;
            mesh.advance(Intervals.MINUTE);
        }
        assertThat(mirror.sent).isEmpty();

        mesh.add();
        mesh.advance(Intervals.MINUTE);
        assertThat(mirror.sent).as("the handover to a new directory").isNotEmpty();
    }

    @Test
    void aFullDirectoryRefusesNewZonesAndFollowsThoseThatItHas() {
        HeadDirectory full = mesh.add(new ZoneLimits(0, 2, 1, 1, true)).roles.directory();
        owner.share("blog", FIRST);
        owner.share("", FIRST);
        ZoneHead third = owner.owned(owner.share("third", FIRST)).head();
        assertThat(full.put(third, List.of())).isEqualTo(ZoneReply.Refusal.FULL);
        assertThat(full.find(third.zone().hash())).as("served from the cache").isPresent();
        OwnedZone updated = owner.owned(owner.share("blog", SECOND));
        mesh.time.passMillis(7 * Intervals.DAY);
        assertThat(full.put(third, List.of())).isEqualTo(new ZoneReply.Done());
        assertThat(full.find(updated.hash()).orElseThrow().head()).isEqualTo(updated.head());
    }

    @Test
    void directoriesLieInDifferentNetworksWhereThereAreEnough() {
        ZoneId zone = owner.owned(owner.share("", FIRST)).head().zone();
        List<ZoneNode> nodes = IntStream.range(0, 200)
                .mapToObj(i -> new ZoneNode(NodeId.of(mesh.bytes(32)), "10." + Math.min(i, 5), true, false, 0))
                .toList();
        assertThat(new ZoneRing(VirtualMesh.REALM, nodes).directories(zone))
                .hasSize(6)
                .containsAll(nodes.stream().limit(5).map(ZoneNode::id).toList());
        assertThat(new ZoneRing(VirtualMesh.REALM, nodes.subList(5, 200)).directories(zone))
                .hasSize(6);
    }

    @Test
    void aReaderThatIsCutOffDoesNotConfirmItsOwnCopyOfTheHead() {
        String link = owner.share("blog", FIRST);
        assertThat(reader.open(link).zone().confirmed()).isTrue();
        owner.online = false;
        mirror.online = false;

        assertThat(reader.roles
                        .resolver()
                        .find(reader.roles.resolver().linkOf(link), false)
                        .confirmed())
                .isFalse();
    }

    @Test
    void whatAnUnconfirmedLabelLeadsToIsUnconfirmed() {
        ZoneLink first = reader.roles.resolver().linkOf(owner.share("first", FIRST));
        ZoneLink second = reader.roles.resolver().linkOf(owner.share("second", SECOND));
        NameLookup lookup = new NameLookup(link -> reader.roles.resolver().find(link, false));
        owner.online = false;
        mirror.online = false;
        lookup.find(first);
        owner.online = true;
        mirror.online = true;

        assertThat(reader.roles.resolver().find(second, false).confirmed()).isTrue();
        assertThat(lookup.find(second).confirmed()).isFalse();
        assertThat(lookup.isConfirmed()).isFalse();
    }
}
