package org.nonos.mesh.state.catalogue;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.Owners;

/** Holds what each follow and each label keeps. A claimed capsule need not be held or known. */
public final class ClaimTable {

    public static final int MAX_FOLLOWS = 1_024;
    public static final int MAX_LABELS = 8_192;
    public static final int MAX_CAPSULES_PER_OWNER = 64;
    public static final int MAX_OWNER_BYTES = 1_024;

    /**
     * Holds everything that one owner keeps. A capsule in both sets counts as needed.
     *
     * @param listed whether the owner fetches publicly
     */
    public record Claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare, boolean listed) {

        public Claim {
            needed = Set.copyOf(needed);
            spare = Set.copyOf(spare);
        }

        public Set<Bytes32> capsules() {
            return Stream.concat(needed.stream(), spare.stream()).collect(Collectors.toSet());
        }

        public boolean isEmpty() {
            return needed.isEmpty() && spare.isEmpty();
        }
    }

    private final Map<String, Claim> byOwner = new TreeMap<>();
    private final Map<Bytes32, Map<String, Claim>> byCapsule = new HashMap<>();
    private long changes;

    public static boolean isOwnerName(String owner) {
        return (Owners.isFollow(owner) || owner.startsWith(Owners.LABEL) || owner.startsWith(Owners.FILE))
                && !Owners.nameOf(owner).isEmpty()
                && owner.getBytes(StandardCharsets.UTF_8).length <= MAX_OWNER_BYTES
                && owner.chars().noneMatch(Character::isISOControl);
    }

    /** Follows and labels have separate limits, so that neither can crowd out the other. */
    public boolean hasRoomFor(String owner) {
        boolean follow = Owners.isFollow(owner);
        return byOwner.containsKey(owner)
                || byOwner.keySet().stream()
                                .filter(other -> Owners.isFollow(other) == follow)
                                .count()
                        < (follow ? MAX_FOLLOWS : MAX_LABELS);
    }

    /** Returns the owner's claim, which is empty if the owner keeps nothing. */
    public Claim of(String owner) {
        return byOwner.getOrDefault(owner, new Claim(owner, Set.of(), Set.of(), false));
    }

    /** Replaces the owner's claim, and returns no write if it is unchanged. */
    public List<Write> replace(Claim claim) {
        Claim before = of(claim.owner());
        if (before.equals(claim) || (before.isEmpty() && claim.isEmpty())) {
            return List.of();
        }
        changes++;
        for (Bytes32 id : before.capsules()) {
            byCapsule.computeIfPresent(id, (_, claims) -> {
                claims.remove(claim.owner());
                return claims.isEmpty() ? null : claims;
            });
        }
        byte[] key = claim.owner().getBytes(StandardCharsets.UTF_8);
        if (claim.isEmpty()) {
            byOwner.remove(claim.owner());
            return List.of(Write.delete(Tables.CLAIM, key));
        }
        add(claim);
        ByteWriter row = new ByteWriter().u8(claim.listed() ? 1 : 0);
        for (Set<Bytes32> ids : List.of(claim.needed(), claim.spare())) {
            row.u8(ids.size());
            ids.stream().sorted().forEach(row::bytes32);
        }
        return List.of(Write.put(Tables.CLAIM, key, row.toArray()));
    }

    private void add(Claim claim) {
        byOwner.put(claim.owner(), claim);
        claim.capsules()
                .forEach(id ->
                        byCapsule.computeIfAbsent(id, _ -> new TreeMap<>()).put(claim.owner(), claim));
    }

    /** Takes a row back from the store, and returns false if it is damaged. */
    public boolean restore(byte[] key, byte[] value) {
        ByteReader reader = new ByteReader(value);
        boolean listed = reader.flag();
        Claim claim = new Claim(new String(key, StandardCharsets.UTF_8), readIds(reader), readIds(reader), listed);
        boolean valid = reader.finish(() -> claim) instanceof Decoded.Ok<Claim> && isOwnerName(claim.owner());
        if (valid) {
            add(claim);
        }
        return valid;
    }

    private static Set<Bytes32> readIds(ByteReader reader) {
        Set<Bytes32> ids = new HashSet<>();
        for (int left = reader.u8(); left > 0; left--) {
            ids.add(reader.bytes32());
        }
        return ids;
    }

    public List<String> owners() {
        return List.copyOf(byOwner.keySet());
    }

    /** Returns the claims that name the capsule, with those of follows first. */
    public Stream<Claim> on(Bytes32 capsuleId) {
        return byCapsule.getOrDefault(capsuleId, Map.of()).values().stream();
    }

    /** Returns the owners that need the capsule, with follows first. */
    public Stream<String> needing(Bytes32 capsuleId) {
        return on(capsuleId).filter(claim -> claim.needed().contains(capsuleId)).map(Claim::owner);
    }

    public boolean isClaimed(Bytes32 capsuleId) {
        return byCapsule.containsKey(capsuleId);
    }

    public boolean isNeeded(Bytes32 capsuleId) {
        return needing(capsuleId).findAny().isPresent();
    }

    public boolean isFollowed(Bytes32 capsuleId) {
        return on(capsuleId).map(Claim::owner).anyMatch(Owners::isFollow);
    }

    /** Grows with each changed claim. */
    public long changes() {
        return changes;
    }
}
