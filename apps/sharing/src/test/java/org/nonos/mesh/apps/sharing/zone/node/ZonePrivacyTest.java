package org.nonos.mesh.apps.sharing.zone.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;

/** What authors, mirrors and whoever takes a disk can find out. */
class ZonePrivacyTest extends WithMesh {
    /** The author knows another link, and signs a head that lists its packs. */
    private long chunksAskedForACopyOf(String link, VirtualNode victim) {
        OwnedZone original = owner.owned(link);
        WorkingKey key = RootKey.generate(mesh.random).newWorkingKey(1, mesh.random);
        ZoneHead bait = key.publish(
                        Optional.empty(),
                        original.content(),
                        new HeadSettings(VirtualMesh.REALM, Intervals.DAY, 1, List.of()),
                        mesh.nowMillis(),
                        mesh.random)
                .asOptional()
                .orElseThrow();
        VirtualNode author = mesh.addOpenMirrors(1, 100 * MB).getFirst();
        PackStore packs = owner.storage.ownPacks();
        for (Bytes32 pack : bait.packs()) {
            int chunks = packs.storedChunks(original.hash(), pack);
            IntStream.range(0, chunks)
                    .mapToObj(index -> new ChunkId(pack, index))
                    .forEach(id -> packs.append(
                            bait.zone().hash(),
                            id,
                            packs.read(original.hash(), id).orElseThrow(),
                            chunks));
        }
        new MirrorClient(owner.context, owner.network, Isolation.PUBLIC, packs, bait)
                .keep(author.id, ZoneRequest.Mode.UPLOAD, new byte[0], (_, _) -> {});
        victim.get(ZoneLink.to(key.address()).secretText());
        return author.count(ZoneEvent.CHUNK_SERVED);
    }

    @Test
    void anAuthorCannotTellWhetherItsReaderHasReadAnotherZone() {
        String link = owner.share("", mesh.bytes(200_000));
        reader.get(link);

        assertThat(chunksAskedForACopyOf(link, reader))
                .isPositive()
                .isEqualTo(chunksAskedForACopyOf(link, mesh.visitor()));
    }

    @Test
    void aReadersDiskShowsNothingThatALinksHolderCanCompute() throws IOException {
        mirror.invite(owner, MB);
        String link = owner.share("", mesh.bytes(200_000));
        VirtualNode guest = mesh.visitor();
        guest.roles.addName(new Petname("leaks"), guest.roles.resolver().linkOf(link), false);
        byte[] content = guest.get("leaks");
        Bytes32 zone = owner.owned(link).hash();
        Bytes32 pack = owner.owned(link).head().packs().getFirst();
        List<String> known = List.of(
                zone.hex(),
                pack.hex(),
                HexFormat.of()
                        .formatHex(
                                owner.storage
                                        .ownPacks()
                                        .read(zone, new ChunkId(pack, 0))
                                        .orElseThrow()
                                        .content(),
                                0,
                                32));

        assertThat(known).as("the search finds them at a mirror").allMatch(namesAndBytes(mirror)::contains);
        assertThat(known).noneMatch(namesAndBytes(guest)::contains);
        assertThat(List.of(
                        Hashes.domain("zone-petname", "leaks".getBytes(UTF_8)).hex(),
                        Hashes.domain("zone-cached-pack", zone.toArray(), pack.toArray())
                                .hex()))
                .noneMatch(namesAndBytes(guest)::contains);
        guest.restart();
        guest.sent.clear();
        assertThat(guest.get("leaks")).isEqualTo(content);
        assertThat(guest.sent).noneMatch(it -> it.kind() == ZoneRequest.GetChunk.class);
    }

    private static String namesAndBytes(VirtualNode node) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(node.folder())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(file).append(HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return all.toString();
    }

    /** Returns the vanguards of its requests. */
    private List<String> shareAt(String name, NodeId... invited) {
        owner.mirrors = Optional.of(Set.of(invited));
        owner.sent.clear();
        owner.share(name, FIRST);
        return owner.sent.stream()
                .map(it -> it.isolation().vanguards())
                .distinct()
                .toList();
    }

    @Test
    void zonesAtDifferentMirrorsShareNeitherMirrorsNorVanguards() {
        VirtualNode other = mesh.add();
        mirror.invite(owner, MB);
        other.invite(owner, MB);
        List<String> vanguards = shareAt("work", mirror.id);
        assertThat(vanguards).hasSize(1).doesNotContain("").isEqualTo(shareAt("more", mirror.id));
        assertThat(shareAt("home", other.id)).hasSize(1).doesNotContain("").isNotEqualTo(vanguards);
        assertThat(shareAt("one")).hasSize(1).doesNotContain("").isNotEqualTo(shareAt("two"));

        owner.restart();
        owner.mirrors = Optional.empty();
        mesh.add().invite(owner, MB);
        owner.share("work", SECOND);
        mesh.advance(Intervals.HOUR);
        assertThat(owner.owned("work").head().mirrors()).containsExactly(mirror.id);
        assertThat(owner.owned("one").head().mirrors()).isEmpty();
        assertThat(other.roles.mirror().zones())
                .containsExactly(owner.owned("home").hash());
        assertFails(ZoneFailure.Reason.CONFLICT, () -> shareAt("work", other.id));
        assertFails(ZoneFailure.Reason.NOT_FOUND, () -> shareAt("new", reader.id));
    }
}
