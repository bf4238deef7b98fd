package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.zone.NamedKey;
import org.springframework.util.FileSystemUtils;

/** Checks what the owner was told about a link against what strangers, browsers and a thief can get. */
record Promises(VirtualMesh mesh, VirtualNode laptop, List<Mirror> mirrors) {
    void check(Told told) throws IOException {
        Optional<Reading> read = readAsStranger(told);
        read.ifPresent(it -> requireAllowed(told, it, "a new reader"));
        for (Mirror mirror : mirrors) {
            checkAlone(told, mirror);
        }
        if (mirrors.stream().allMatch(Mirror::answers) && mesh.nowMillis() < told.availableUntilMillis) {
            laptop.online = false;
            assertThat(readAsStranger(told).map(Reading::files).orElse(null))
                    .as("called available")
                    .isIn(told.possible);
            laptop.online = true;
        }
    }

    private void checkAlone(Told told, Mirror mirror) {
        mirror.asReader(told.address, mesh.nowMillis())
                .ifPresent(it -> requireAllowed(told, it, "a reader at one mirror"));
        mirror.asBrowser(told.address, mesh.nowMillis()).ifPresent(it -> {
            requireAllowed(told, it, "a browser");
            assertThat(told.web)
                    .as("a browser read a link that is not for browsers")
                    .isNotEqualTo(Told.Web.OFF);
        });
        if (told.withdrawn && !mirror.holdsExpired(told.address.id(), mesh.nowMillis())) {
            assertThat(told.packs)
                    .as("a mirror serves chunks of a withdrawn link")
                    .noneMatch(pack -> mirror.chunk(told.address.id(), new ChunkId(pack, 0))
                            .isPresent());
        }
        if (!told.closedTo.isEmpty()) {
            mirror.depositOf(told.address.id())
                    .ifPresent(deposit -> assertThat(told.closedTo)
                            .as("a backup opens a zone that was made after a recovery")
                            .noneMatch(secret -> NamedKey.unseal(deposit, secret)
                                    .asOptional()
                                    .isPresent()));
        }
    }

    private static void requireAllowed(Told told, Reading read, String who) {
        assertThat(told.intended)
                .as("%s got what was never meant to be shared", who)
                .contains(read.files());
        assertThat(told.withdrawn).as("%s read a withdrawn link", who).isFalse();
        assertThat(read.head().packs()).as("%s read a purged version", who).noneMatch(told.purged::contains);
    }

    private Optional<Reading> readAsStranger(Told told) throws IOException {
        VirtualNode stranger = mesh.visitor();
        try {
            OpenVersion version = new OpenVersion(stranger, stranger.open(told.link));
            return Optional.of(new Reading(version.read().zone().head(), version.files()));
        } catch (ZoneFailure e) {
            return Optional.empty();
        } finally {
            FileSystemUtils.deleteRecursively(stranger.folder());
        }
    }
}
