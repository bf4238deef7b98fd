package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.discovery.SimulatedDomain.Node;
import org.nonos.mesh.protocol.discovery.Capability;

/** One server, and nodes behind NAT that come and go. */
class PassingNodesTest {

    private final SimulatedDomain domain = new SimulatedDomain(1);
    private Node server;

    @BeforeEach
    void start() {
        domain.multicast = false;
        server = domain.add();
    }

    private Node arrive(Set<Capability> capabilities) {
        Node node = domain.add(
                new DiscoverySettingsBuilder()
                        .capabilities(Capability.bits(capabilities))
                        .multicast(false)
                        .build(),
                DiscoveryMemory.none(),
                SimulatedDomain.key(domain.random));
        node.behindNat = true;
        domain.run(1_000);
        domain.link(node, server);
        domain.run(40_000);
        return node;
    }

    @Test
    void guestsAreNeitherPassedOnNorRemembered() {
        Node owner = arrive(Capability.all());
        for (int i = 0; i < 30; i++) {
            Node guest = arrive(Set.of(Capability.GOSSIP, Capability.GUEST));
            assertThat(guest.known).containsOnlyKeys(server.id, owner.id);
            assertThat(server.known).containsOnlyKeys(owner.id, guest.id);
            assertThat(owner.known).containsOnlyKeys(server.id);
            domain.kill(guest);
        }
        assertThat(server.disk.rows(List.of(DiscoveryMemory.PEERS_TABLE))).hasSize(1);
    }

    @Test
    void anOldRecordThatAnotherPeerBringsBackIsNotPassedOn() {
        Node bystander = arrive(Capability.all());
        Node owner = arrive(Capability.all());
        domain.move(owner, 1);
        domain.run(Contacts.LINK_LOSS_GRACE_MILLIS + 120_000);
        assertThat(bystander.known).containsKey(owner.id);
        domain.kill(bystander);

        Node newcomer = arrive(Capability.all());
        assertThat(newcomer.known).containsOnlyKeys(server.id);

        domain.move(owner, 0);
        domain.link(owner, server);
        domain.run(120_000);
        assertThat(newcomer.known).containsOnlyKeys(server.id, owner.id);
    }

    @Test
    void aNodeThatHasOnlyLostOneLinkIsPassedOnAgainWithItsNextRecord() {
        Node other = arrive(Capability.all());
        Node owner = arrive(Capability.all());
        domain.link(owner, other);
        domain.linksPossible = false;
        domain.cut(owner, server);
        domain.run(Contacts.LINK_LOSS_GRACE_MILLIS + 120_000);
        assertThat(server.known).containsKey(owner.id);

        domain.run(SelfStatement.RECORD_LIFETIME_SECONDS * 1_000 / 2);
        domain.kill(other);
        assertThat(arrive(Capability.all()).known).containsOnlyKeys(server.id, owner.id);
    }

    @Test
    void aServerThatRestartsAfterManyVisitorsPassesNoneOfThemOn() {
        for (int i = 0; i < RecordTable.LARGE_MESH_NODES; i++) {
            domain.kill(arrive(Capability.all()));
        }
        domain.kill(server);
        server = domain.add(SimulatedDomain.settings("sim"), SimulatedDomain.memory(server.disk), server.key);

        assertThat(arrive(Capability.all()).known).containsOnlyKeys(server.id);
    }

    @Test
    void newcomersHearOfANodeThatHasLeftOnlyOnceItIsBack() {
        Node owner = arrive(Capability.all());
        domain.move(owner, 1);
        Node newcomer = arrive(Capability.all());
        assertThat(newcomer.known).containsOnlyKeys(server.id);

        domain.move(owner, 0);
        domain.run(120_000);
        assertThat(newcomer.known).containsOnlyKeys(server.id, owner.id);
    }
}
