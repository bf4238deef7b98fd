package org.nonos.mesh.apps.sharing.zone.mirror;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.DraftId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.store.DenyList;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Chunks that invited owners have sent ahead of their proofs. They are unverified, so they are never served and promise nothing:
 * they take only room that nobody needs, and only for minutes.
 */
final class DraftTable {

    private static final int MAX_DRAFTS = 16;
    private static final int MAX_PER_GRANT = 2;
    private static final long IDLE_MILLIS = 10 * Intervals.MINUTE;

    private record Key(Bytes32 grant, Bytes32 zone) {
        Key(DraftId id) {
            this(Grant.idOfTicket(id.ticket()), id.zone().hash());
        }
    }

    private record Held(PackStore.Draft file, int chunks, long usedAtMillis) {}

    private final ZoneContext context;
    private final PackStore packs;
    private final GrantTable grants;
    private final QuotaLedger ledger;
    private final DenyList denied;
    private final Map<Key, Held> drafts = new HashMap<>();

    DraftTable(ZoneContext context, PackStore packs, GrantTable grants, QuotaLedger ledger, DenyList denied) {
        this.context = context;
        this.packs = packs;
        this.grants = grants;
        this.ledger = ledger;
        this.denied = denied;
    }

    synchronized ZoneReply put(ZoneRequest.PutDraft request) {
        Key key = new Key(request.draft());
        Optional<Grant> grant = grants.ofTicket(request.draft().ticket());
        if (grant.isEmpty() || denied.contains(key.zone())) {
            return ZoneReply.Refusal.NO_CONSENT;
        }
        if (request.index() == 0) {
            discard(key);
            if (drafts.size() >= MAX_DRAFTS || under(key.grant()).count() >= MAX_PER_GRANT) {
                return ZoneReply.Refusal.BUSY;
            }
            drafts.put(key, new Held(packs.newDraft(key.zone()), 0, context.steadyMillis()));
        }
        Held held = drafts.get(key);
        if (held == null || held.chunks() != request.index()) {
            return ZoneReply.Refusal.INVALID;
        }
        long bytes = (under(key.grant()).mapToLong(Held::chunks).sum() + 1) * PackChunk.BYTES;
        if (bytes > grant.get().quotaBytes() - ledger.of(key.grant()).bytes()) {
            return ZoneReply.Refusal.FULL;
        }
        // The disk must also have room for the verified copy. No failure is counted, since the ordinary upload may
        // still fit.
        if (bytes >= ledger.unpromisedBytes()) {
            return ZoneReply.Refusal.STORAGE_FAILED;
        }
        held.file().append(request.content());
        drafts.put(key, new Held(held.file(), held.chunks() + 1, context.steadyMillis()));
        return new ZoneReply.Done();
    }

    private Stream<Held> under(Bytes32 grant) {
        return drafts.entrySet().stream()
                .filter(it -> it.getKey().grant().equals(grant))
                .map(Map.Entry::getValue);
    }

    /** The unverified chunk with this proof. Taking the last one ends the draft. */
    synchronized Optional<PackChunk> take(DraftId id, int index, byte[] proof) {
        Key key = new Key(id);
        Held held = drafts.get(key);
        if (held == null) {
            return Optional.empty();
        }
        Optional<byte[]> content = held.file().read(index);
        if (index >= held.chunks() - 1) {
            discard(key);
        }
        return content.map(it -> new PackChunk(
                ByteBuffer.allocate(PackChunk.BYTES).put(proof).put(it).array()));
    }

    synchronized void expire() {
        Map.copyOf(drafts).forEach((key, held) -> {
            if (context.steadyMillis() - held.usedAtMillis() > IDLE_MILLIS) {
                discard(key);
            }
        });
    }

    /** Returns whether that made room. */
    synchronized boolean discardAll() {
        List<Key> all = List.copyOf(drafts.keySet());
        all.forEach(this::discard);
        return !all.isEmpty();
    }

    private void discard(Key key) {
        Optional.ofNullable(drafts.remove(key)).ifPresent(held -> held.file().close());
    }
}
