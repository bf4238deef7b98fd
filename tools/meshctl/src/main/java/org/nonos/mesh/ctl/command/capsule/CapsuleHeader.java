package org.nonos.mesh.ctl.command.capsule;

import java.net.http.HttpRequest;
import java.util.Optional;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.proof.attached.AttachedProof;

/** Holds what a node is told about a capsule before its bytes. */
record CapsuleHeader(String name, String version, int dataShards, Optional<AttachedProof> proof) {
    Call<PublishedJson> publish(HttpRequest.BodyPublisher body) {
        Call<PublishedJson> call = CapsuleApi.publish(body, name, version, dataShards);
        return proof.map(it -> CapsuleApi.withProof(call, it.encode())).orElse(call);
    }
}
