package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.owner.Exposure;
import org.nonos.mesh.apps.sharing.zone.owner.InvitingLink;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneNotes;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.sample.SampleRecords;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.ZoneLink;

/** When an owner dials a ticket's mirror, and what its links and its list then show. */
class InvitedMirrorsTest extends WithMesh {

    private final List<NodeId> dialled = new ArrayList<>();
    private Map<NodeId, LinkEnd> failures = Map.of();

    private long circuitsFromMillis;

    private final class DiallingNetwork implements ZoneNetwork {
        @Override
        public ZoneRing ring() {
            return owner.network.ring();
        }

        @Override
        public ZoneConnection open(Destination destination, Isolation isolation) throws IOException {
            if (mesh.nowMillis() < circuitsFromMillis) {
                throw new IOException("no circuit");
            }
            return owner.network.open(destination, isolation);
        }

        @Override
        public Map<NodeId, LinkEnd> dial(List<Contact> contacts) {
            contacts.forEach(it -> dialled.add(it.node()));
            return failures;
        }
    }

    @BeforeEach
    void watchDials() {
        owner.roles = NodeRoles.open(owner.context, new DiallingNetwork(), owner, owner.storage, VirtualMesh.LIMITS);
    }

    private static Contact contact(VirtualNode node, Realm realm) {
        return new Contact(node.id, NodeFacts.tagOf(realm), Optional.empty(), List.of(new Endpoint("192.0.2.1", 1)));
    }

    private static Ticket ticket(VirtualNode node) {
        return node.roles.mirror().grants().invite(MB, "").with(contact(node, VirtualMesh.REALM));
    }

    @Test
    void aTicketWorksAYearLaterAndItsContactSurvivesARestart() {
        Ticket ticket = ticket(mirror);
        mesh.advance(365 * Intervals.DAY);
        owner.roles.useMirror(ticket);
        String link = owner.share("", FIRST);
        owner.restart();

        assertThat(dialled).containsOnly(mirror.id);
        assertThat(owner.owned(link).holders()).containsExactly(mirror.id);
        assertThat(owner.roles.tickets().contactsFor(owner.owned(link)))
                .containsExactly(ticket.contact().orElseThrow());
        assertThat(owner.roles.ownerUpkeep().exposure(Bytes32.ZERO)).isEqualTo(Exposure.SMALL_MESH);
    }

    @Test
    void inALargeMeshOnlyAMirrorOutsideItIsDialled() {
        IntStream.range(0, 22).forEach(_ -> mesh.add());
        reader.partition = 1;
        mesh.discover();
        owner.roles.useMirror(ticket(mirror));
        owner.roles.useMirror(ticket(reader));
        owner.share("", FIRST);

        assertThat(dialled).containsOnly(reader.id);
        assertThat(owner.roles.ownerUpkeep().exposure(Bytes32.ZERO)).isEqualTo(Exposure.CIRCUITS);
    }

    @Test
    void readingDialsNothing() {
        ZoneLink link = ZoneLink.parse(reader.share("", FIRST)).asOptional().orElseThrow();

        assertThat(owner.roles
                        .resolver()
                        .find(link.plus(List.of(contact(mirror, VirtualMesh.REALM))), false)
                        .confirmed())
                .isTrue();
        assertThat(dialled).isEmpty();
    }

    @Test
    void aTicketOfAnotherRealmOrWithAnotherKeyIsNotKept() {
        assertFails(
                ZoneFailure.Reason.BAD_TICKET,
                () -> owner.roles.useMirror(ticket(mirror).with(contact(mirror, new Realm("other")))));
        assertThat(dialled).isEmpty();
        failures = Map.of(mirror.id, LinkEnd.PINNED_KEY_CHANGED);
        assertFails(ZoneFailure.Reason.BAD_TICKET, () -> owner.roles.useMirror(ticket(mirror)));
        assertThat(owner.roles.tickets().all()).isEmpty();
    }

    @Test
    void theListKeepsWhatALinkHoldsAndItsLastCheck() {
        String link = owner.share("", new TreeMap<>(Map.of("a.pdf", FIRST, "b.pdf", SECOND)));
        mesh.advance(Intervals.HOUR);
        owner.restart();

        assertThat(owner.roles.owned().notesOf(owner.owned(link).hash()))
                .isEqualTo(new ZoneNotes("a.pdf, b.pdf", mesh.nowMillis()));
    }

    @Test
    void anInvitingLinkNamesTheOwnerOnlyIfItCanBeDialledOrNoPeerCan() {
        ZoneLink bare = ZoneLink.to(RootKey.generate(mesh.random).address());
        List<Contact> peers = List.of(contact(mirror, VirtualMesh.REALM));

        assertThat(InvitingLink.of(bare, peers, invitation("192.168.1.2"))).isEqualTo(bare.plus(peers));
        assertThat(InvitingLink.of(bare, peers, invitation("2001:db8:0:0:0:0:0:1")))
                .isEqualTo(bare.plus(peers));
        assertThat(InvitingLink.of(bare, List.of(), invitation("192.168.1.2")).invitation())
                .isPresent();
        ZoneLink both = InvitingLink.of(bare, peers, invitation("192.0.2.2"));
        assertThat(both.endpoints()).hasSize(2);
        assertThat(ZoneLink.parse(both.secretText()).asOptional()).contains(both);
    }

    private Optional<String> invitation(String host) {
        NodeFacts facts = SampleRecords.nodeFacts(owner.id)
                .realmTag(1)
                .endpoints(List.of(new Endpoint(host, 1)))
                .build();
        NodeRecord record = NodeRecord.sign(facts, new Stamp(1, 1, 60), null, owner.context.signer());
        return Optional.of(new Invitation(record, 1).uri(owner.context.signer()));
    }

    @Test
    void aChangeWaitsForCircuitsToAMirrorThatIsLinkedButNotForOneThatIsDown() {
        owner.roles.useMirror(ticket(mirror));
        String link = owner.share("blog", FIRST);
        Runnable rotate = () ->
                owner.rotate(owner.roles.owned().root(owner.owned(link).hash()), "blog", ZoneRecovery.Choice.NONE);
        circuitsFromMillis = mesh.nowMillis() + 6 * Intervals.SECOND;
        failures = Map.of(mirror.id, LinkEnd.UNREACHABLE);
        assertFails(ZoneFailure.Reason.UNREACHABLE, rotate);
        failures = Map.of();
        rotate.run();
        assertThat(owner.owned(link).head().version().epoch()).isEqualTo(2);
        circuitsFromMillis = Long.MAX_VALUE;
        assertFails(ZoneFailure.Reason.UNREACHABLE, rotate);
    }
}
