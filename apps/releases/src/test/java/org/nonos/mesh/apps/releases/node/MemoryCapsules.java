package org.nonos.mesh.apps.releases.node;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.apps.releases.label.PatchStore;
import org.nonos.mesh.apps.releases.label.ReleaseCost;
import org.nonos.mesh.apps.releases.label.ReleasePruner;
import org.nonos.mesh.apps.releases.label.ReleaseStore;
import org.nonos.mesh.apps.sharing.zone.owner.CapsuleCopies;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Plays the capsule store of a publisher whose capsules all have the same length. */
final class MemoryCapsules implements ReleaseStore, CapsuleCopies, ReleasePruner.Room {
    static final long BYTES = 100;

    private record Stored(String content, int files) {}

    final Set<Bytes32> held = new HashSet<>();
    final Set<Bytes32> pinned = new HashSet<>();
    final Set<Bytes32> privateOnes = new HashSet<>();
    final Set<Bytes32> withdrawn = new HashSet<>();
    final Map<Bytes32, Set<AccessKey>> keys = new HashMap<>();
    final Map<Bytes32, NodeId> hinted = new HashMap<>();
    long quotaBytes = Long.MAX_VALUE;
    final Set<PatchName> patches = new HashSet<>();
    long patchBytes = 10;
    boolean defersCompression;

    /** Each of these runs during one second of encoding. */
    final Queue<Runnable> whileEncoding = new ArrayDeque<>();

    final Map<Bytes32, byte[]> companions = new HashMap<>();

    private final Map<Bytes32, Stored> known = new HashMap<>();
    private final Map<String, Set<Bytes32>> claims = new HashMap<>();

    Bytes32 add(String content, int files) {
        return add(hash(String.valueOf(known.size())), content, files);
    }

    Bytes32 add(Bytes32 id, String content, int files) {
        known.put(id, new Stored(content, files));
        held.add(id);
        return id;
    }

    private static Bytes32 hash(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Capsule> find(Bytes32 id) {
        boolean claimed = pinned.contains(id) || claims.values().stream().anyMatch(it -> it.contains(id));
        return Optional.ofNullable(known.get(id))
                .map(it -> new Capsule(
                        id,
                        companions.containsKey(id) ? Companion.NAME : "shop.tar.gz",
                        it.content(),
                        BYTES,
                        hash(it.content()),
                        1,
                        held.contains(id),
                        !held.contains(id),
                        claimed,
                        privateOnes.contains(id),
                        withdrawn.contains(id)));
    }

    @Override
    public Optional<ReleaseContent> describe(Bytes32 id) {
        return Optional.ofNullable(companions.get(id))
                .map(it -> ReleaseContent.of(it, Companion.NAME, Companion.VERSION))
                .or(() -> find(id).map(it -> new ReleaseContent(BYTES, 4, it.content(), it.name(), it.version())));
    }

    @Override
    public byte[] read(Capsule capsule) {
        return companions.getOrDefault(capsule.id(), new byte[1]);
    }

    @Override
    public Bytes32 publishCompanion(byte[] sealed, boolean isPrivate) {
        Bytes32 id = add("companion", 1);
        if (isPrivate) {
            privateOnes.add(id);
        }
        companions.put(id, sealed);
        return id;
    }

    @Override
    public List<Bytes32> matching(ShortId id) {
        return known.keySet().stream().filter(it -> id.matches(it.hex())).toList();
    }

    @Override
    public int countFiles(Capsule capsule) {
        return capsule.held() ? Objects.requireNonNull(known.get(capsule.id())).files() : UNCOUNTED;
    }

    @Override
    public boolean remove(Bytes32 id) {
        boolean hadPatch = patches.removeIf(it -> it.target().equals(id) || idOf(it).equals(id));
        return held.remove(id) || hadPatch;
    }

    private static Bytes32 idOf(PatchName patch) {
        return hash(patch.name() + patch.version());
    }

    @Override
    public PatchStore.Progress prepare(PatchName move, Need need) {
        if (!whileEncoding.isEmpty()) {
            whileEncoding.remove().run();
            return new PatchStore.Progress(false, false, 0, BYTES, "");
        }
        Optional<String> shortage = shortage(2 * patchBytes);
        if (shortage.isEmpty()) {
            patches.add(move);
            if (!defersCompression || need == Need.ALL) {
                patches.add(new PatchName(Optional.empty(), move.target()));
            }
        }
        return PatchStore.Progress.ended(shortage.orElse(""));
    }

    @Override
    public PatchStore.Progress current() {
        return PatchStore.Progress.ended("");
    }

    @Override
    public ReleaseCost cost(PatchName move) {
        long firstBytes = patches.contains(new PatchName(Optional.empty(), move.target())) ? BYTES - 20 : BYTES;
        return new ReleaseCost(patches.contains(move) ? patchBytes : firstBytes, firstBytes, BYTES);
    }

    @Override
    public List<PatchStore.Patch> patches() {
        return patches.stream()
                .map(it -> new PatchStore.Patch(idOf(it), it, patchBytes))
                .toList();
    }

    @Override
    public Optional<String> shortage(long bytes) {
        return Optional.of("The quota is used up.")
                .filter(_ -> held.size() * BYTES + patches.size() * patchBytes + bytes > quotaBytes);
    }

    @Override
    public Set<String> owners() {
        return Set.copyOf(claims.keySet());
    }

    @Override
    public void claim(String owner, Set<Bytes32> needed) {
        claims.put(owner, needed);
        claims.values().removeIf(Set::isEmpty);
    }

    @Override
    public Offer offerOf(Bytes32 capsule) {
        return held.contains(capsule) ? Offer.OWN : Offer.NONE;
    }

    @Override
    public void grant(Bytes32 capsule, AccessKey key) {
        keys.computeIfAbsent(capsule, _ -> new HashSet<>()).add(key);
    }

    @Override
    public void hint(AccessKey key, Map<Bytes32, NodeId> sources) {
        hinted.putAll(sources);
    }

    @Override
    public void revoke(AccessKey key) {
        keys.values().forEach(it -> it.remove(key));
    }

    @Override
    public void withdraw(Bytes32 capsule) {
        withdrawn.add(capsule);
    }
}
