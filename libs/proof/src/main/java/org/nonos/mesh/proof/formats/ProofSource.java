package org.nonos.mesh.proof.formats;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.CircuitProof;
import org.nonos.mesh.proof.attached.HashInputs;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The files and options with which a user describes her proof. A circuit's proof comes with a key, inputs and hash inputs.
 * A zkVM's proof comes with a program and a journal, unless its file contains them or the journal is the content.
 */
public record ProofSource(
        UserFile proof,
        @Nullable UserFile key,
        @Nullable UserFile inputs,
        @Nullable String hashInputs,
        @Nullable String program,
        @Nullable UserFile journal) {

    /** This is the refusal's code when an option is missing, or does not go with the others. */
    public static final String BAD_OPTIONS = "bad-proof-options";

    /** Reads the files, and checks the release, the binding to the content and the proof itself. */
    public Decoded<AttachedProof> attachTo(Bytes32 sha256OfContent, ZkvmReleases releases) {
        if (key == null && inputs == null && hashInputs == null) {
            return verifyRun(run -> sha256OfContent, releases);
        }
        if (program != null || journal != null) {
            return Decoded.refused(
                    BAD_OPTIONS,
                    "--program and --journal describe a zkVM's proof, and --key, --inputs and --hash-inputs a circuit's. Give only one kind");
        }
        if (key == null || inputs == null) {
            return Decoded.refused(BAD_OPTIONS, "a circuit's proof needs both --key and --inputs");
        }
        return CircuitFiles.read(key, proof, inputs, "check --key, --proof and --inputs")
                .then(read -> bind(read, hashInputs, sha256OfContent))
                .then(new AttachedProofVerifier()::verify);
    }

    /** Binds a circuit's proof without verifying it. The positions are never guessed, because they decide what it means. */
    public static Decoded<AttachedProof> bind(
            CircuitProof proof, @Nullable String hashInputs, Bytes32 sha256OfContent) {
        if (hashInputs == null) {
            return Decoded.refused(
                    BAD_OPTIONS,
                    "--hash-inputs must say which two public inputs hold the content's SHA-256. "
                            + HashInputs.find(proof.inputs(), sha256OfContent)
                                    .map(found -> "Here they are " + found)
                                    .orElse("None of this proof's inputs do"));
        }
        return HashInputs.parse(hashInputs)
                .then(positions -> AttachedProof.ofCircuit(proof, positions, sha256OfContent));
    }

    /** Verifies a zkVM's proof against its journal alone, when the content is not at hand. */
    public Decoded<AttachedProof> verifyJournal(ZkvmReleases releases) {
        return verifyRun(ProgramRun::contentHash, releases);
    }

    /** Tells whether the proof's file comes from a zkVM. */
    public boolean isFromZkvm() {
        return ZkvmFile.isRecognised(proof);
    }

    /** A journal that looks like hexadecimal text may really be that text, so it is decoded only if it fails as it is. */
    private Decoded<AttachedProof> verifyRun(Function<ProgramRun, Bytes32> contentHash, ZkvmReleases releases) {
        AttachedProofVerifier verifier = new AttachedProofVerifier();
        Function<ProgramRun, Decoded<AttachedProof>> check =
                run -> Refusal.catching(() -> run.bindTo(contentHash.apply(run)))
                        .then(bound -> releases.accept(bound).then(title -> explained(verifier.verify(bound))));
        return Refusal.catching(() -> ProgramRun.read(proof, program, journal, releases))
                .then(run -> {
                    Decoded<AttachedProof> verbatim = check.apply(run);
                    return verbatim.isOk() || journal == null
                            ? verbatim
                            : run.withDecodedJournal().map(check).orElse(verbatim);
                });
    }

    private static Decoded<AttachedProof> explained(Decoded<AttachedProof> verdict) {
        return verdict.refusalCode().equals(AttachedProofVerifier.FALSE_PROOF)
                ? Decoded.refused(
                        AttachedProofVerifier.FALSE_PROOF,
                        "the proof does not hold for this program and these bytes. Check the program's id,"
                                + " and that the bytes are exactly its journal (SP1's public values, hashed with SHA-256)")
                : verdict;
    }
}
