package org.nonos.mesh.gateway.service.proof;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.capsule.AttachedProofJson;
import org.nonos.mesh.admin.capsule.AttachedProofJson.State;
import org.nonos.mesh.admin.capsule.CheckedProofJson;
import org.nonos.mesh.admin.capsule.ExportedProofJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.ContentBinding;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.CircuitProof;
import org.nonos.mesh.proof.attached.OpenValues;
import org.nonos.mesh.proof.attached.ProofRequirement;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.proof.attached.SnarkjsWriter;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.proof.bls.BlsUnavailableException;
import org.nonos.mesh.proof.formats.ProofSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Judges a capsule's proof by this node's table of zkVM releases and by the names that somebody trusts. */
public final class ProofPolicy {

    private static final String OTHER_BYTES = "the proof is about other bytes than this capsule's content";

    private final ProofRequirement forRunning;
    private final ZkvmReleases releases;

    public ProofPolicy(ProofProperties properties) {
        this.forRunning = properties.requirement();
        this.releases = properties.releases();
    }

    /** Returns whether the node runs only programs whose proof has a name that the operator trusts. */
    public boolean guardsRunning() {
        return !forRunning.isEmpty();
    }

    /**
     * Checks a proof that is to be published, before its content is uploaded, and returns its bytes.
     *
     * @throws CallFailure if it is malformed or false, or its release is not accepted
     */
    public ByteString toPublish(String base64url) {
        Decoded<AttachedProof> checked = fromBase64(base64url)
                .then(AttachedProof::decode)
                .then(proof -> releases.accept(proof).then(_ -> verify(proof)));
        return switch (checked) {
            case Decoded.Ok<AttachedProof>(AttachedProof proof) -> ByteString.copyFrom(proof.encode());
            case Decoded.Refused<AttachedProof>(String _, String detail) -> throw badProof(detail);
        };
    }

    /**
     * Reads a prover's files as the command does. Without a hash, the proof itself says which content it is about.
     *
     * @throws CallFailure if the files or the proof are refused
     */
    public CheckedProofJson read(ProofSource source, Optional<Bytes32> contentHash) {
        Decoded<CheckedProofJson> checked = withCurveLibrary(() -> contentHash
                        .map(hash -> source.attachTo(hash, releases))
                        .orElseGet(() -> source.verify(releases)))
                .then(proof -> releases.accept(proof)
                        .then(release -> Decoded.ok(new CheckedProofJson(
                                accepted(proof, release, false),
                                Base64.getUrlEncoder().withoutPadding().encodeToString(proof.encode()),
                                OpenValues.warning(proof).orElse(null)))));
        return switch (checked) {
            case Decoded.Ok<CheckedProofJson>(CheckedProofJson answer) -> answer;
            // The readers name the command's options, and the form has a field for each of them.
            case Decoded.Refused<CheckedProofJson>(String _, String detail) ->
                throw badProof(detail.replace("--hash-inputs", "--hashInputs")
                        .replaceAll("--(proof|key|inputs|hashInputs|program|journal)\\b", "the field $1"));
        };
    }

    /** @throws CallFailure if the capsule has no proof, or this node lacks it */
    public ExportedProofJson export(CapsuleView capsule) {
        AttachedProofJson verdict = describe(capsule);
        if (verdict == null) {
            throw new CallFailure(
                    CallFailure.Kind.UNPROCESSABLE,
                    ErrorCodes.PROOF_REQUIRED,
                    "The capsule carries no proof, so there is nothing to export.");
        }
        CircuitProof proof = proofOf(capsule)
                .map(AttachedProof::equation)
                .orElseThrow(() -> CallFailure.conflict(
                        ErrorCodes.PROOF_UNAVAILABLE,
                        "The capsule's proof has not reached this node. Try again when a holder is online."));
        return withCurveLibrary(() -> new ExportedProofJson(
                verdict,
                SnarkjsWriter.key(proof.key()),
                SnarkjsWriter.inputs(proof.inputs()) + "\n",
                SnarkjsWriter.proof(proof)));
    }

    private static <T> T withCurveLibrary(Supplier<T> work) {
        try {
            return work.get();
        } catch (BlsUnavailableException e) {
            throw CallFailure.conflict(ErrorCodes.CANNOT_PROVE, String.valueOf(e.getMessage()));
        }
    }

    private static CallFailure badProof(String detail) {
        return CallFailure.badRequest(ErrorCodes.BAD_PROOF, "The node refuses the proof: " + detail + ".");
    }

    private static Decoded<AttachedProof> verify(AttachedProof proof) {
        try {
            return new AttachedProofVerifier().verify(proof);
        } catch (BlsUnavailableException _) {
            // A gateway in a container of its own need not load the curve library. The state layer verifies every proof
            // after the upload.
            return Decoded.ok(proof);
        }
    }

    private static Decoded<byte[]> fromBase64(String text) {
        try {
            return Decoded.ok(Base64.getUrlDecoder().decode(text.strip()));
        } catch (IllegalArgumentException e) {
            return Decoded.refused(
                    "bad-base64",
                    "it is not base64url; send the prover's files to POST /proofs, and use the field encoded of its answer");
        }
    }

    /** @throws CallFailure unless the held capsule meets the requirement that this node has for everything that it runs */
    public void checkRunnable(CapsuleView capsule) {
        check(
                capsule,
                forRunning,
                "This node runs only capsules that meet mesh.gateway.required-proofs, except for static sites that have an index.html: ");
    }

    /** A capsule that is not held may pass before its binding is checked, because the state layer releases no byte until then. */
    void check(CapsuleView capsule, ProofRequirement requirement, String preface) {
        if (requirement.isEmpty()) {
            return;
        }
        Optional<AttachedProof> proof = proofOf(capsule);
        if (capsule.hasProof() && proof.isEmpty()) {
            throw CallFailure.conflict(
                    ErrorCodes.PROOF_UNAVAILABLE,
                    "The capsule's proof has not reached this node, so the requirement cannot be checked. Try again when a holder is online.");
        }
        Optional<String> unmet = differs(capsule) ? Optional.of(OTHER_BYTES) : requirement.unmetBy(proof, releases);
        if (unmet.isPresent()) {
            throw new CallFailure(
                    CallFailure.Kind.UNPROCESSABLE, ErrorCodes.PROOF_REQUIRED, preface + unmet.get() + ".");
        }
    }

    /** Returns null for a capsule without a proof. A refused proof gets no name, since any key can claim to be any program's. */
    public @Nullable AttachedProofJson describe(CapsuleView capsule) {
        if (!capsule.hasProof()) {
            return null;
        }
        if (differs(capsule)) {
            return nameless(State.REFUSED, OTHER_BYTES);
        }
        return proofOf(capsule)
                .map(proof -> switch (releases.accept(proof)) {
                    case Decoded.Ok<String>(String release) ->
                        accepted(proof, release, capsule.getProof().getBinding() == ContentBinding.MATCHES);
                    case Decoded.Refused<String>(String _, String detail) -> nameless(State.REFUSED, detail);
                })
                .orElseGet(() -> nameless(State.MISSING, null));
    }

    private AttachedProofJson accepted(AttachedProof proof, String release, boolean bound) {
        boolean circuit = release.isEmpty();
        return new AttachedProofJson(
                JsonEnums.text(bound ? State.BOUND : State.VERIFIED),
                proof.name().toString(),
                circuit ? "Groth16 over " + proof.curve().title() : release,
                forRunning.anyOf().stream().anyMatch(name -> name.accepts(proof)),
                proof.contentHash().hex(),
                circuit ? proof.inputs().stream().map(BigInteger::toString).toList() : List.of(),
                proof.journal().length == 0 ? null : HexFormat.of().formatHex(proof.journal()),
                null);
    }

    private static AttachedProofJson nameless(State state, @Nullable String problem) {
        return new AttachedProofJson(JsonEnums.text(state), null, null, false, null, List.of(), null, problem);
    }

    private static boolean differs(CapsuleView capsule) {
        return capsule.getProof().getBinding() == ContentBinding.DIFFERS;
    }

    private static Optional<AttachedProof> proofOf(CapsuleView capsule) {
        return ProvedReceipt.decode(capsule.getProof().getReceipt().toByteArray())
                .asOptional()
                .map(ProvedReceipt::proof);
    }
}
