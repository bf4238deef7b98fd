package org.nonos.mesh.state.catalogue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Reply;

/** The capsules whose content the operator refuses, known or not, by {@link Manifest#denyHash}. */
public final class DenyList {
    /** So many fit into one message of the local API. */
    public static final int MAX_ENTRIES = 100_000;

    public static final String SENTENCE = "The capsule is on this node's deny list; mesh deny --undo takes it off.";

    private final Set<Bytes32> hashes = new TreeSet<>();

    public static <A> Reply<A> refusal() {
        return Reply.refused(Reply.Why.DENIED, SENTENCE);
    }

    public boolean contains(Bytes32 capsuleId) {
        return !hashes.isEmpty() && hashes.contains(Manifest.denyHash(capsuleId));
    }

    /** Adds all, or none if they do not fit. */
    public boolean add(Set<Bytes32> more, List<Write> writes) {
        List<Bytes32> fresh =
                more.stream().filter(hash -> !hashes.contains(hash)).toList();
        if (hashes.size() + fresh.size() > MAX_ENTRIES) {
            return false;
        }
        hashes.addAll(fresh);
        fresh.forEach(hash -> writes.add(Write.put(Tables.DENIED, hash.toArray(), new byte[] {1})));
        return true;
    }

    public void remove(Set<Bytes32> fewer, List<Write> writes) {
        for (Bytes32 hash : fewer) {
            if (hashes.remove(hash)) {
                writes.add(Write.delete(Tables.DENIED, hash.toArray()));
            }
        }
    }

    /** Ascending. */
    public List<Bytes32> hashes() {
        return List.copyOf(hashes);
    }
}
