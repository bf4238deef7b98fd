package org.nonos.mesh.gateway.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.simulation.sample.SampleRecords;

class InvitationTableTest {
    private static final IdentityKey INVITER = TestIdentities.key(1);
    private static final NodeId BOB = TestIdentities.key(2).nodeId();
    private static final long EXPIRY_MILLIS = 1_000;

    private final InvitationTable inviter = new InvitationTable();

    private static String invitation(long sequence) {
        NodeFacts facts = SampleRecords.nodeFacts(INVITER.nodeId()).build();
        return new Invitation(NodeRecord.sign(facts, new Stamp(sequence, 1, 60), null, INVITER), EXPIRY_MILLIS)
                .uri(INVITER);
    }

    private static byte[] claimOf(String pasted) {
        InvitationTable joining = new InvitationTable();
        joining.accepted(pasted);
        InvitationTable restarted = new InvitationTable();
        restarted.restore(joining.saved());
        return restarted.claimFor(INVITER.nodeId()).orElseThrow();
    }

    @Test
    void onlyAnInvitationThatTheOperatorHasMadeCountsAndOnlyUntilItExpires() {
        inviter.issued(invitation(1));

        inviter.claimed(BOB, claimOf(invitation(2)), 0);
        inviter.claimed(BOB, new byte[3], 0);
        inviter.claimed(BOB, claimOf(invitation(1)), EXPIRY_MILLIS);
        assertThat(inviter.invited()).isEmpty();

        inviter.claimed(BOB, claimOf("Join me: " + invitation(1) + ". See you!"), 0);
        assertThat(inviter.invited()).containsExactly(BOB);
    }

    @Test
    void aLeakedInvitationEvictsNobodyButARetiredMemberMakesRoom() {
        inviter.issued(invitation(1));
        byte[] claim = claimOf(invitation(1));
        inviter.claimed(BOB, claim, 0);
        for (int i = 0; i <= InvitationTable.MAX_ROWS; i++) {
            inviter.claimed(NodeId.of(ByteBuffer.allocate(32).putInt(i).array()), claim, 0);
        }
        assertThat(inviter.invited()).hasSize(InvitationTable.MAX_ROWS).startsWith(BOB);

        inviter.makeRoom(Set.of(BOB));
        assertThat(inviter.invited()).hasSize(InvitationTable.MAX_ROWS - 1).doesNotContain(BOB);
    }

    @Test
    void aFileThatIsCutOffYieldsNoHalfRow() {
        inviter.issued(invitation(1));
        inviter.claimed(BOB, claimOf(invitation(1)), 0);
        byte[] saved = inviter.saved();
        for (int length = 0; length <= saved.length; length++) {
            InvitationTable other = new InvitationTable();
            other.restore(Arrays.copyOf(saved, length));
            assertThat(other.invited()).isEqualTo(length == saved.length ? List.of(BOB) : List.of());
        }
    }
}
