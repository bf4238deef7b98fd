package org.nonos.mesh.proof.formats;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.AttachedProofVerifier;
import org.nonos.mesh.proof.attached.CircuitProof;
import org.nonos.mesh.proof.attached.HashInputs;
import org.nonos.mesh.proof.attached.ProofName;
import org.nonos.mesh.proof.attached.Zkvm;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.protocol.wire.ByteWriter;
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
        return describesRun()
                ? verifyRun(run -> sha256OfContent, releases)
                : verifyCircuit(read -> bind(read, hashInputs, sha256OfContent));
    }

    /** Works like {@link #attachTo} for the content that the proof itself names. The caller must compare that hash with the content later. */
    public Decoded<AttachedProof> verify(ZkvmReleases releases) {
        return describesRun() ? verifyJournal(releases) : verifyCircuit(this::bindToOwnHash);
    }

    private boolean describesRun() {
        return key == null && inputs == null && hashInputs == null;
    }

    private Decoded<AttachedProof> verifyCircuit(Function<CircuitProof, Decoded<AttachedProof>> binding) {
        if (program != null || journal != null) {
            return Decoded.refused(
                    BAD_OPTIONS,
                    "--program and --journal describe a zkVM's proof, and --key, --inputs and --hash-inputs a circuit's. Give only one kind");
        }
        if (key == null) {
            return Decoded.refused(BAD_OPTIONS, "a circuit's proof needs its verifying key in --key");
        }
        String order = "check --key, --proof and --inputs";
        return (inputs == null ? CircuitFiles.read(key, proof, order) : CircuitFiles.read(key, proof, inputs, order))
                .then(binding)
                .then(new AttachedProofVerifier()::verify);
    }

    private Decoded<AttachedProof> bindToOwnHash(CircuitProof read) {
        if (hashInputs == null) {
            return Decoded.refused(
                    BAD_OPTIONS,
                    "--hash-inputs must say which two public inputs hold the content's SHA-256, such as 1,2");
        }
        return HashInputs.parse(hashInputs)
                .then(positions -> positions.hashIn(read).then(hash -> AttachedProof.ofCircuit(read, positions, hash)));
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

    private Decoded<AttachedProof> verifyRun(Function<ProgramRun, Bytes32> contentHash, ZkvmReleases releases) {
        if (program == null || proof.binary().length != ZkvmFile.POINTS_BYTES) {
            return verifySeal(proof, contentHash, releases);
        }
        if (ProofName.parse(program).asOptional().orElse(null) instanceof ProofName.OfProgram name
                && name.zkvm() == Zkvm.SP1) {
            return Decoded.refused(
                    "wrong-length",
                    proof.name()
                            + " lacks the first bytes of an SP1 proof, which name its release. Save all of proof.bytes()");
        }
        return verifyBareSeal(contentHash, releases);
    }

    /** A bare seal of RISC Zero does not say which release made it, so each accepted release is tried. */
    private Decoded<AttachedProof> verifyBareSeal(Function<ProgramRun, Bytes32> contentHash, ZkvmReleases releases) {
        Decoded<AttachedProof> refusal = Decoded.refused(
                AttachedProofVerifier.FALSE_PROOF,
                "the seal holds for this program and journal under no accepted release of RISC Zero."
                        + " Check both, or save it with encode_seal, which shows whether its release is revoked or unknown");
        for (int prefix : releases.acceptedPrefixes(Zkvm.RISC0)) {
            byte[] seal = new ByteWriter()
                    .u32(Integer.toUnsignedLong(prefix))
                    .bytes(proof.binary())
                    .toArray();
            Decoded<AttachedProof> verdict = verifySeal(new UserFile(proof.name(), seal), contentHash, releases);
            if (verdict.isOk()) {
                return verdict;
            }
            if (!verdict.refusalCode().equals(AttachedProofVerifier.FALSE_PROOF)) {
                refusal = verdict;
            }
        }
        return refusal;
    }

    /** A journal that looks like hexadecimal text may really be that text, so it is decoded only if it fails as it is. */
    private Decoded<AttachedProof> verifySeal(
            UserFile seal, Function<ProgramRun, Bytes32> contentHash, ZkvmReleases releases) {
        AttachedProofVerifier verifier = new AttachedProofVerifier();
        Function<ProgramRun, Decoded<AttachedProof>> check =
                run -> Refusal.catching(() -> run.bindTo(contentHash.apply(run)))
                        .then(bound -> releases.accept(bound).then(title -> explained(verifier.verify(bound))));
        return Refusal.catching(() -> ProgramRun.read(seal, program, journal, releases))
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
