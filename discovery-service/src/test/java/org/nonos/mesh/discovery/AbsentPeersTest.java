package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.discovery.DiscoveryEffect.Tally;
import org.nonos.mesh.discovery.SimulatedDomain.Node;

class AbsentPeersTest {
    private static final long HOUR = 3_600_000;

    private final SimulatedDomain domain = new SimulatedDomain(7);
    private final Node node = domain.add();
    private final Node other = domain.add();
    private final Node absent = domain.add();

    private void sendAway() {
        domain.run(60_000);
        assertThat(node.links).containsExactlyInAnyOrder(other.id, absent.id);
        domain.move(absent, 1);
        node.other.clear();
        node.dialled = 0;
    }

    private List<Tally> counted() {
        return node.others(DiscoveryEffect.Count.class).stream()
                .map(DiscoveryEffect.Count::tally)
                .toList();
    }

    @Test
    void dialsToANodeThatHasLeftCountAsNoFailures() {
        sendAway();
        domain.run(HOUR);

        assertThat(node.dialled).isPositive();
        assertThat(counted()).doesNotContain(Tally.DIAL, Tally.DIAL_FAILED);
    }

    @Test
    void dialsToNodesThatAreHeardCountAsFailures() {
        domain.linksPossible = false;
        domain.run(60_000);

        assertThat(counted()).filteredOn(Tally.DIAL_FAILED::equals).isNotEmpty().hasSize((int) node.dialled);
    }

    @Test
    void aRetiredMemberIsDialledOnlyWhenItIsHeardAgain() {
        sendAway();
        node.step(new DiscoveryInput.Retired(Set.of(absent.id)));
        domain.run(HOUR);
        assertThat(node.dialled).isZero();

        node.behindNat = true;
        domain.move(absent, 0);
        domain.run(HOUR);
        assertThat(node.links).contains(absent.id);
    }
}
