package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.apps.sharing.zone.reader.ReadLookups;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.zone.Petname;

/** A read that was opened a while ago gives only what its link still leads to. */
class ReadLookupsTest extends WithMesh {
    private String link;

    @BeforeEach
    void share() {
        mirror.invite(owner, 10 * MB);
        link = owner.share("x", FIRST);
    }

    private ReadTable.Read open(String target, LookupMode mode) {
        return ((ReaderService.Opened.Files)
                        new ReaderService(reader.roles).open(target, false, false, DirectChoice.CIRCUITS, mode))
                .read();
    }

    private void beginLater(ReadTable.Read read) {
        mesh.advance(ReadLookups.FRESH_MILLIS + 1);
        reader.roles.reads().lookups().begin(read);
    }

    @Test
    void replacedFilesAreRefusedEveryTime() {
        ReadTable.Read read = open(link, LookupMode.SINGLE);
        owner.share("x", SECOND);
        assertFails(ZoneFailure.Reason.CONFLICT, () -> beginLater(read));
        assertFails(ZoneFailure.Reason.CONFLICT, () -> beginLater(read));
    }

    @Test
    void aWithdrawalIsCalledSo() {
        ReadTable.Read read = open(link, LookupMode.SINGLE);
        owner.roles.owner().withdraw(owner.owned(link));
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> beginLater(read));
    }

    @Test
    void aLabelThatHasMovedToOtherFilesIsNoticed() {
        owner.setLabel("me", "docs", link);
        reader.roles.addName(new Petname("alice"), owner.roles.resolver().linkOf("me"), false);
        ReadTable.Read read = open("docs.alice", LookupMode.SINGLE);
        owner.setLabel("me", "docs", owner.share("y", SECOND));
        assertFails(ZoneFailure.Reason.CONFLICT, () -> beginLater(read));
    }

    @Test
    void aRenewalChangesNothing() {
        ReadTable.Read read = open(link, LookupMode.SINGLE);
        owner.roles.owner().renew(owner.owned(link), Optional.empty());
        beginLater(read);
        assertThat(reader.get(read, 0, 0)).isEqualTo(FIRST);
    }

    @Test
    void aDownloadThatFollowsAtOnceCostsNoSecondLookup() {
        ReadTable.Read read = open(link, LookupMode.SINGLE);
        reader.sent.clear();
        reader.roles.reads().lookups().begin(read);
        assertThat(reader.sent).isEmpty();
    }

    @Test
    void aBegunReadAndAFollowersReadStayWithTheirVersion() {
        List<ReadTable.Read> reads = List.of(open(link, LookupMode.SINGLE), open(link, LookupMode.FOLLOW));
        beginLater(reads.getFirst());
        owner.share("x", SECOND);
        for (ReadTable.Read read : reads) {
            beginLater(read);
            assertThat(reader.get(read, 0, 0)).isEqualTo(FIRST);
        }
    }
}
