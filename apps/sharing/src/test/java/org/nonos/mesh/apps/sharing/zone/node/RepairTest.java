package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.springframework.util.FileSystemUtils;

class RepairTest extends WithMesh {
    private String link;

    /** In the order in which they are recruited. */
    private List<VirtualNode> open;

    @BeforeEach
    void shareAndLeave() {
        mesh.addOpenMirrors(8, 100 * MB);
        link = owner.share("blog", FIRST);
        open = mesh.ring(0).openMirrors(owner.owned(link).head().zone(), mesh.nowMillis()).stream()
                .map(mesh.nodes::get)
                .toList();
        mesh.nodes.remove(owner.id);
        mesh.advance(2, Intervals.HOUR);
    }

    private List<Integer> holders() {
        return IntStream.range(0, open.size())
                .filter(i -> open.get(i).holds(link))
                .boxed()
                .toList();
    }

    @Test
    void theOwnerUploadsTwoOfFiveCopies() {
        assertThat(holders()).containsExactly(0, 1, 2, 3, 4);
        assertThat(owner.count(ZoneEvent.CHUNK_UPLOADED)).isEqualTo(2);
    }

    @Test
    void fiveCopiesArePlacedWhileMostOpenMirrorsAreOffline() {
        mesh.addOpenMirrors(9, 100 * MB).forEach(it -> it.online = false);
        open.subList(5, 8).forEach(it -> it.online = false);

        link = mesh.add().share("blog", SECOND);
        mesh.advance(Intervals.MINUTE);

        assertThat(holders()).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    void aSilentMirrorIsReplacedAfter72HoursWhateverVolunteersThereAre() {
        assertThat(upload(link, open.get(7))).isEqualTo(MirrorClient.Result.COMPLETE);
        open.getFirst().online = false;
        mesh.advance(Intervals.DAY);
        mesh.advance(71 * Intervals.HOUR);
        assertThat(holders()).containsExactly(0, 1, 2, 3, 4, 7);
        mesh.advance(Intervals.HOUR);
        assertThat(holders()).containsExactly(0, 1, 2, 3, 4, 5, 7);
    }

    @Test
    void aMirrorThatAnswersFalselyIsReplacedAtOnce() {
        open.getFirst().tamper = WithMesh::corrupt;
        mesh.advance(Intervals.DAY);
        assertThat(holders()).containsExactly(0, 1, 2, 3, 4, 5);
    }

    @Test
    void aMirrorFetchesItsDamagedPackAgain() throws IOException {
        try (Stream<Path> files = Files.list(open.getFirst().folder().resolve("zones/mirrored-packs"))) {
            Path pack = files.findFirst().orElseThrow();
            byte[] whole = Files.readAllBytes(pack);
            byte[] damaged = whole.clone();
            damaged[30_000] ^= 1;
            Files.write(pack, damaged);
            mesh.advance(Intervals.DAY);
            mesh.advance(Intervals.HOUR);
            assertThat(pack).hasBinaryContent(whole);
            assertThat(holders()).containsExactly(0, 1, 2, 3, 4);
        }
    }

    @Test
    void aMirrorThatIsSaturatedForTenMinutesRecruitsAnotherForADay() {
        for (int minute = 0; minute <= 10; minute++) {
            assertThat(holders()).hasSize(5);
            open.getFirst()
                    .roles
                    .mirrorUpkeep()
                    .refused(owner.owned(link).head().zone());
            mesh.advance(Intervals.MINUTE);
        }
        assertThat(holders()).hasSize(6);
        mesh.advance(Intervals.DAY);
        assertThat(holders()).hasSize(5);
    }

    @Test
    void aMirrorThatHasLostItsDiskIsFilledAgain() throws IOException {
        open.subList(5, 8).forEach(it -> it.online = false);
        FileSystemUtils.deleteRecursively(open.getFirst().folder());
        open.getFirst().restart();
        mesh.advance(Intervals.DAY);
        mesh.advance(72 * Intervals.HOUR);
        assertThat(holders()).containsExactly(0, 1, 2, 3, 4);
    }

    @Test
    void aMirrorThatSavesTrafficNeitherServesNorTakesTheZonesOfStrangers() {
        VirtualNode last = open.getFirst();
        open.forEach(it -> it.roles.mirrorUpkeep().saveTraffic(it != last));
        List<Long> served = open.stream()
                .skip(1)
                .map(it -> it.count(ZoneEvent.CHUNK_SERVED))
                .toList();

        assertThat(upload(link, open.get(7))).isNotEqualTo(MirrorClient.Result.COMPLETE);
        assertThat(mesh.add().get(link)).isEqualTo(FIRST);
        mesh.advance(2, Intervals.DAY);
        assertThat(open.stream().skip(1).map(it -> it.count(ZoneEvent.CHUNK_SERVED)))
                .isEqualTo(served);

        open.forEach(it -> it.roles.mirrorUpkeep().saveTraffic(false));
        last.online = false;
        assertThat(mesh.add().get(link)).isEqualTo(FIRST);
    }
}
