package org.nonos.mesh.admin.capsule;

import java.time.Duration;
import org.nonos.mesh.admin.Call;

/** These calls convert between a prover's files and the proofs that capsules carry. */
public final class ProofApi {

    private ProofApi() {}

    /** Reads and verifies a proof, so that it can be attached to an upload. */
    public static Call<CheckedProofJson> check(ProofForm form) {
        return form.sentWith(Call.post(CheckedProofJson.class, "proofs"));
    }

    /** Works like {@link #check}, and is allowed for the publish token of this label. */
    public static Call<CheckedProofJson> checkForLabel(String name, ProofForm form) {
        return form.sentWith(Call.post(CheckedProofJson.class, "rollouts/{name}/proofs", name));
    }

    /** Returns a capsule's proof for snarkjs. With {@code fetch}, which needs the admin token, the node asks others for one that it lacks. */
    public static Call<ExportedProofJson> export(String capsuleId, boolean fetch) {
        return Call.get(ExportedProofJson.class, "capsules/{id}/proof", capsuleId)
                .query("fetch", fetch, false)
                .timeout(Duration.ofSeconds(75));
    }

    /** Returns a receipt's evidence, once the node has verified its proof and that it is bound to this receipt. */
    public static Call<CapsuleJson> evidence(String receiptId) {
        return Call.get(CapsuleJson.class, "receipts/{id}/evidence", receiptId);
    }
}
