package org.nonos.mesh.gateway.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.owner.ShareRequest;
import org.nonos.mesh.gateway.zone.owner.ZoneRecovery;
import org.nonos.mesh.zone.Petname;
import org.springframework.util.FileSystemUtils;

/** Sequences of ordinary commands that must neither revive a link nor empty a zone. */
class MistakesTest extends WithMesh {

    private String link;

    @BeforeEach
    void shareAndBackUp() throws IOException {
        mirror.invite(owner, 10 * MB);
        link = owner.share("x", FIRST);
        FileSystemUtils.copyRecursively(owner.folder(), temp.resolve("backup"));
    }

    private void restore() throws IOException {
        FileSystemUtils.deleteRecursively(owner.folder());
        FileSystemUtils.copyRecursively(temp.resolve("backup"), owner.folder());
        owner.restart();
    }

    private void withdraw() {
        owner.roles.owner().withdraw(owner.owned(link));
        mesh.advance(Intervals.SECOND);
    }

    @Test
    void aWithdrawnNameGetsANewLink() {
        withdraw();
        assertFails(
                ZoneFailure.Reason.WITHDRAWN,
                () -> owner.rotate(
                        owner.roles.owned().root(owner.owned(link).hash()), "x", ZoneRecovery.Choice.OVERWRITE));
        String next = owner.share("x", SECOND);
        owner.restart();

        assertThat(owner.share("x", THIRD)).isEqualTo(next);
        assertThat(reader.get(next)).isEqualTo(THIRD);
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }

    @Test
    void aRestoredOwnerLearnsOfTheWithdrawalBeforeItShares() throws IOException {
        withdraw();
        restore();

        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> owner.share("x", SECOND));
        assertThat(owner.share("x", SECOND)).isNotEqualTo(link);
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }

    @Test
    void aWithdrawalWithoutNetworkSaysSoAndLaterOutranksVersionsThatItDidNotKnow() throws IOException {
        owner.share("x", SECOND);
        owner.share("x", THIRD);
        restore();
        owner.partition = 1;
        mesh.discover();
        withdraw();
        mesh.advance(3, Intervals.MINUTE);
        assertThat(owner.status(link).warnings()).anyMatch(it -> it.contains("may still work"));

        owner.partition = 0;
        mesh.advance(Intervals.HOUR);
        assertThat(owner.status(link).warnings()).isEmpty();
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }

    @Test
    void anUpdateThatRemovesNearlyEverythingNeedsForce() throws IOException {
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("x", new byte[0]));
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("x", new TreeMap<>()));
        assertThat(reader.get(link)).isEqualTo(FIRST);
        SortedMap<String, byte[]> many = new TreeMap<>();
        IntStream.range(0, 11).forEach(i -> many.put("f" + i, SECOND));
        owner.share("x", many);
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("x", THIRD));

        owner.roles
                .owner()
                .share(
                        new ShareRequest(
                                Optional.of(new Petname("x")), Optional.empty(), Optional.empty(), false, false, true),
                        _ -> {});
        assertThat(owner.owned(link).written().entries()).isZero();
    }
}
