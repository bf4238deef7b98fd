package org.nonos.mesh.proof.attached;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.proof.groth16.ProofFiles;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads a table of zkVM releases. An unknown field is refused, so that a misspelt "revoked" cannot go unnoticed. */
final class ReleaseFile {

    private static final List<String> FIELDS = List.of(
            "zkvm",
            "release",
            "prefix",
            "revoked",
            "key",
            "keyOf",
            "controlRoot",
            "controlId",
            "recursionRoot",
            "source");

    private ReleaseFile() {}

    /** Returns the known releases together with the file's. */
    static Decoded<Map<Integer, ZkvmRelease>> read(byte[] file, Map<Integer, ZkvmRelease> known) {
        return ProofFiles.json(file)
                .orElseGet(() -> refuse("the table must be a JSON array of releases"))
                .then(tree -> {
                    List<JsonTree> entries = tree instanceof JsonTree.Row ? tree.items() : List.of(tree);
                    Map<Integer, ZkvmRelease> all = new HashMap<>(known);
                    for (int i = 0; i < entries.size(); i++) {
                        JsonTree entry = entries.get(i);
                        Decoded<ZkvmRelease> added = prefix(entry, "prefix")
                                .then(prefix -> release(entry, all).then(release -> add(all, prefix, release)));
                        if (added instanceof Decoded.Refused<ZkvmRelease> refused) {
                            return refuse("in entry " + (i + 1) + " of the table of releases, " + refused.detail());
                        }
                    }
                    return Decoded.ok(all);
                });
    }

    private static Decoded<ZkvmRelease> add(Map<Integer, ZkvmRelease> all, int prefix, ZkvmRelease release) {
        if (all.get(prefix) instanceof ZkvmRelease.Accepted old
                && release instanceof ZkvmRelease.Accepted fresh
                && !(old.key().equals(fresh.key()) && old.constants().equals(fresh.constants()))) {
            return refuse(
                    "the prefix already belongs to " + old.title() + ", which has another key or other constants");
        }
        if (release instanceof ZkvmRelease.Revoked || !all.containsKey(prefix)) {
            all.put(prefix, release);
        }
        return Decoded.ok(release);
    }

    private static Decoded<ZkvmRelease> release(JsonTree entry, Map<Integer, ZkvmRelease> known) {
        if (!(entry instanceof JsonTree.Table table)
                || !FIELDS.containsAll(table.fields().keySet())) {
            return refuse("a field is unknown. The fields are " + String.join(", ", FIELDS));
        }
        Zkvm zkvm = Zkvm.named(entry.text("zkvm")).orElse(null);
        if (zkvm == null || entry.text("release").isBlank()) {
            return refuse("zkvm must be risc0 or sp1, and release must give the version");
        }
        String title = zkvm.title() + " " + entry.text("release");
        if (entry.field("revoked").isPresent()) {
            return entry.field("revoked").get() instanceof JsonTree.Text(String reason) && !reason.isBlank()
                    ? Decoded.ok(new ZkvmRelease.Revoked(title, reason))
                    : refuse("revoked must be a text that gives the reason. Leave it out to accept the release");
        }
        return key(entry, known)
                .then(key -> constants(entry, zkvm, key)
                        .then(constants -> Decoded.ok(new ZkvmRelease.Accepted(zkvm, title, key, constants))));
    }

    private static Decoded<CircuitKey> key(JsonTree entry, Map<Integer, ZkvmRelease> known) {
        if (entry.field("keyOf").isPresent()) {
            return prefix(entry, "keyOf")
                    .then(prefix -> known.get(prefix) instanceof ZkvmRelease.Accepted other
                            ? Decoded.ok(other.key())
                            : refuse("keyOf must be the prefix of an accepted release. Give the key itself instead"));
        }
        ByteReader in = new ByteReader(bytes(entry, "key"));
        return CircuitKey.read(in) instanceof Decoded.Ok<CircuitKey>(CircuitKey key)
                        && in.remaining() == 0
                        && key.curve() == Curve.BN254
                ? key.checkSoundness()
                : refuse("key must be the encoding of a BN254 key, which mesh proof id --json prints");
    }

    private static Decoded<List<Bytes32>> constants(JsonTree entry, Zkvm zkvm, CircuitKey key) {
        if (zkvm == Zkvm.SP1 && key.inputCount() == 2) {
            return Decoded.ok(List.of());
        }
        if (key.inputCount() != 5) {
            return refuse("the key has the wrong number of inputs for " + zkvm.title());
        }
        List<String> names = zkvm == Zkvm.SP1 ? List.of("recursionRoot") : List.of("controlRoot", "controlId");
        return names.stream().allMatch(name -> bytes(entry, name).length == Bytes32.LENGTH)
                ? Decoded.ok(names.stream()
                        .map(name -> Bytes32.of(bytes(entry, name)))
                        .toList())
                : refuse(String.join(" and ", names) + " must have 64 hexadecimal digits");
    }

    private static Decoded<Integer> prefix(JsonTree entry, String field) {
        byte[] prefix = bytes(entry, field);
        return prefix.length == Integer.BYTES
                ? Decoded.ok(ByteBuffer.wrap(prefix).getInt())
                : refuse(field + " must have 8 hexadecimal digits");
    }

    private static byte[] bytes(JsonTree entry, String field) {
        return SavedBytes.parse(entry.text(field)).asOptional().orElse(new byte[0]);
    }

    private static <T> Decoded<T> refuse(String why) {
        return Decoded.refused("bad-releases", why);
    }
}
