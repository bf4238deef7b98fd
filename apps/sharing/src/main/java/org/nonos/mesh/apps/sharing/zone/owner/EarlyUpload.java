package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/**
 * Sends the first new pack of a version to invited mirrors while it is written. A chunk's proof depends on the whole pack, and so
 * follows later. The writer never waits for a mirror, and any failure only leaves more for the ordinary upload.
 */
final class EarlyUpload implements AutoCloseable {

    /** 8 MiB. Less is encrypted in the time of the further round trips. */
    private static final int MIN_CHUNKS = 128;

    private final PackStore packs;
    private final Bytes32 zone;
    private final List<DraftSender> senders;
    private volatile Optional<PackStore.Draft> draft = Optional.empty();
    private volatile Optional<Bytes32> pack = Optional.empty();
    private volatile int chunks;

    EarlyUpload(PackStore packs, Bytes32 zone, List<DraftSender> senders) {
        this.packs = packs;
        this.zone = zone;
        this.senders = senders;
    }

    void appended(PackStore.Draft to) {
        if (pack.isEmpty()) {
            int written = chunks;
            draft = Optional.of(to);
            chunks = written + 1;
        }
        if (chunks >= MIN_CHUNKS) {
            senders.forEach(sender -> sender.resume(this::read));
        }
    }

    void committed(Bytes32 id) {
        pack = Optional.of(pack.orElse(id));
    }

    /** The last chunk is never read, because only the ordinary upload commits the share before it completes the version. */
    private Optional<byte[]> read(int index) {
        return index >= chunks - 1
                ? Optional.empty()
                : draft.flatMap(it -> it.read(index))
                        .or(() -> pack.flatMap(id -> packs.read(zone, new ChunkId(id, index)))
                                .map(PackChunk::content));
    }

    /** Has the mirror verify and store what it got of this head. */
    void complete(NodeId mirror, ZoneHead head) {
        pack.filter(head.packs()::contains)
                .ifPresent(id -> senders.stream()
                        .filter(sender -> sender.mirror.equals(mirror))
                        .forEach(sender -> sender.prove(head, id, packs)));
    }

    /** When the version is written, or has failed. */
    @Override
    public void close() {
        draft = Optional.empty();
        senders.forEach(DraftSender::stop);
    }
}
