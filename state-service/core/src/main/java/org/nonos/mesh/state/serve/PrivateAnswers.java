package org.nonos.mesh.state.serve;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.AccessTable;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.swarm.Swarms;

/** Decides what other nodes get of private capsules. Only a token opens one, and its id is answered like that of an unknown capsule. */
record PrivateAnswers(Catalogue catalogue, Swarms swarms) {

    /** Returns the capsule that a request asks for. The id of a private capsule gives one that does not exist. */
    Bytes32 capsuleOf(Bytes32 name) {
        return catalogue
                .access()
                .open(name)
                .map(AccessTable.Opened::capsuleId)
                .orElseGet(() -> catalogue.isPrivate(name) ? Bytes32.ZERO : name);
    }

    Stream<byte[]> receipts(Bytes32 token) {
        return catalogue.access().open(token).flatMap(this::served).stream().flatMap(catalogue::privateReceipts);
    }

    /** Returns the capsule's manifest, and then those of the patches that lead to it and of their bases, the nearest first. */
    List<Manifest> manifests(Bytes32 token) {
        List<Manifest> found = new ArrayList<>();
        catalogue.access().open(token).ifPresent(opened -> {
            served(opened).ifPresent(found::add);
            for (int at = 0; at < found.size() && found.size() < StreamMessage.Records.MANIFESTS.most(); at++) {
                Manifest manifest = found.get(at);
                Stream.concat(
                                catalogue
                                        .patches()
                                        .leadingTo(manifest)
                                        .map(Manifest::capsuleId)
                                        .filter(catalogue::serves),
                                PatchName.of(manifest.description()).flatMap(PatchName::base).stream())
                        .filter(id -> catalogue.access().keys(id).contains(opened.key()))
                        .flatMap(id -> known(id).stream())
                        .filter(it -> !found.contains(it))
                        .forEach(found::add);
            }
        });
        return found;
    }

    /** A hidden follower has the key and the manifest too, and must answer like a node that has neither. */
    private Optional<Manifest> served(AccessTable.Opened opened) {
        return known(opened.capsuleId())
                .filter(it -> catalogue.serves(it.capsuleId())
                        || swarms.partialCopy(it.capsuleId()).isPresent());
    }

    private Optional<Manifest> known(Bytes32 id) {
        return Optional.ofNullable(catalogue.manifest(id)).map(Tables.StoredManifest::manifest);
    }
}
