package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;

/** Who is shown the node, by whose choice. */
class DirectTest extends WithMesh {

    private static List<VirtualNetwork.Sent> sentBy(VirtualNode node, Runnable work) {
        node.sent.clear();
        work.run();
        return List.copyOf(node.sent);
    }

    private static Set<Destination> shownTo(VirtualNode node, Runnable work) {
        return sentBy(node, work).stream()
                .filter(VirtualNetwork.Sent::isDirect)
                .map(VirtualNetwork.Sent::to)
                .collect(Collectors.toSet());
    }

    private static long chunks(List<VirtualNetwork.Sent> sent) {
        return sent.stream()
                .filter(it -> it.kind() == ZoneRequest.GetChunk.class)
                .count();
    }

    @ParameterizedTest
    @CsvSource({"DIRECT, CIRCUITS", "CIRCUITS, DIRECT"})
    void directAndAnonymousReadsShareNoCircuitAndNoChunk(DirectChoice first, DirectChoice second) {
        mirror.invite(owner, 10 * MB);
        byte[] content = mesh.bytes(MB);
        String link = owner.share("", content);

        reader.choice = first;
        List<VirtualNetwork.Sent> earlier = sentBy(reader, () -> reader.get(link));
        reader.choice = second;
        List<VirtualNetwork.Sent> later =
                sentBy(reader, () -> assertThat(reader.get(link)).isEqualTo(content));

        assertThat(chunks(later)).isEqualTo(chunks(earlier)).isGreaterThan(MB / PackChunk.BYTES);
        assertThat(later)
                .map(it -> it.isolation().scope())
                .doesNotContainAnyElementsOf(
                        earlier.stream().map(it -> it.isolation().scope()).toList());
        assertThat(first == DirectChoice.DIRECT ? earlier : later)
                .allMatch(it -> it.isDirect() == (it.kind() == ZoneRequest.GetChunk.class));
    }

    @Test
    void aRememberedMirrorAloneSeesTheReaderAndOthersStandInOverCircuits() {
        mirror.invite(owner, 20 * MB);
        mesh.add().invite(owner, 20 * MB);
        String link = owner.share("", mesh.bytes(5 * MB));
        assertThat(shownTo(reader, () -> reader.get(link))).isEmpty();

        reader.roles.tickets().direct().remember(mirror.id);
        reader.restart();
        assertThat(shownTo(reader, () -> reader.get(link))).containsExactly(new Destination.Mirror(mirror.id));

        mirror.online = false;
        assertThat(shownTo(reader, () -> assertThat(reader.get(link)).hasSize(5 * MB)))
                .containsExactly(new Destination.Mirror(mirror.id));

        reader.choice = DirectChoice.CIRCUITS;
        assertThat(reader.open(link).zone().direct()).isEmpty();
    }

    @Test
    void aHolderThatTheOwnerHasNotNamedNeverSeesAReader() {
        String link = owner.share("", FIRST);
        mirror.roles.seed(mirror.roles.resolver().linkOf(link), Optional.empty());
        mesh.advance(3, Intervals.MINUTE);
        reader.roles.tickets().direct().remember(mirror.id);
        reader.choice = DirectChoice.DIRECT;

        assertThat(shownTo(reader, () -> reader.get(link))).isEmpty();
        assertThat(reader.open(link).zone().holders()).contains(new Destination.Mirror(mirror.id));
    }

    @Test
    void aDirectShareShowsItsOwnerToInvitedMirrorsOnlyAndForOneVersion() {
        VirtualNode stranger = mesh.addOpenMirrors(1, 100 * MB).getFirst();
        owner.choice = DirectChoice.DIRECT;
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("notes", FIRST));

        mirror.invite(owner, MB);
        assertThat(shownTo(
                        owner,
                        () -> assertThat(stranger.holds(owner.share("notes", FIRST)))
                                .isTrue()))
                .containsExactly(new Destination.Mirror(mirror.id));

        owner.choice = DirectChoice.REMEMBERED;
        assertThat(shownTo(owner, () -> owner.share("notes", SECOND))).isEmpty();
    }

    @Test
    void anExceptionOutlastsARestart() {
        mirror.invite(owner, MB);
        owner.roles.tickets().direct().remember(mirror.id);
        mirror.online = false;
        owner.choice = DirectChoice.CIRCUITS;
        String link = owner.share("", FIRST);

        mirror.online = true;
        owner.restart();

        assertThat(shownTo(owner, () -> mesh.advance(3, Intervals.MINUTE))).isEmpty();
        assertThat(mirror.holds(link)).isTrue();
    }
}
