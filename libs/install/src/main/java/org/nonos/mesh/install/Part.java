package org.nonos.mesh.install;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * What of a read is downloaded.
 *
 * @param only the numbers of the entries, each with the folders that lead to it; empty for all
 * @param id equal for parts that give the same archive
 * @param localPaths where each entry goes, unless all are downloaded
 */
public record Part(Optional<BitSet> only, int entries, long bytes, String id, Map<String, String> localPaths) {

    public static Part whole(ReadJson read) {
        return new Part(Optional.empty(), read.entries(), read.bytes(), read.contentId(), Map.of());
    }

    static Part of(ReadJson read, List<EntryJson> all, Set<String> wanted, Map<String, String> localPaths) {
        BitSet only = new BitSet();
        Set<String> parents = new HashSet<>();
        long bytes = 0;
        for (int i = all.size() - 1; i >= 0; i--) {
            String path = all.get(i).path();
            if (wanted.contains(path) || parents.contains(path)) {
                only.set(i);
                bytes += all.get(i).bytes();
                parents.add(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
            }
        }
        return new Part(
                Optional.of(only),
                only.cardinality(),
                bytes,
                read.contentId() + Hashes.sha256(only.toByteArray()).hex(),
                localPaths);
    }

    public Call<Content> archive(String readId, int from, long offset) {
        return only.map(it -> ReadApi.part(readId, it, from, offset))
                .orElseGet(() -> ReadApi.archive(readId, from, offset));
    }
}
