package org.nonos.mesh.proof.formats;

import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.proof.attached.ProofName;
import org.nonos.mesh.proof.attached.Zkvm;
import org.nonos.mesh.proof.attached.ZkvmRelease;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.proof.attached.ZkvmSeal;
import org.nonos.mesh.proof.groth16.ProofFiles;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** A zkVM's proof with the program and the journal that the user or the file named. */
record ProgramRun(ProofName.OfProgram name, ZkvmSeal seal, Optional<byte[]> journal) {

    static ProgramRun read(
            UserFile proof, @Nullable String program, @Nullable UserFile journal, ZkvmReleases releases) {
        ZkvmFile file = readProof(proof, journal);
        ZkvmRelease.Accepted release = Refusal.unwrap(releases.find(file.prefix()));
        return new ProgramRun(
                name(file, release.zkvm(), program),
                file.sealOf(release),
                journal == null ? file.journal : Optional.of(journal.read(ProgramRun::readJournal)));
    }

    private static ZkvmFile readProof(UserFile proof, @Nullable UserFile journal) {
        try {
            return proof.read(ZkvmFile::read);
        } catch (Refusal refusal) {
            if (journal != null && ZkvmFile.isRecognised(journal)) {
                throw new Refusal(
                        "wrong-file",
                        "these look swapped: " + journal.name() + " holds the proof, so give " + proof.name()
                                + " as the journal");
            }
            ProofFiles.Kind kind = CircuitFiles.kind(proof)
                    .filter(found -> found != ProofFiles.Kind.INPUTS)
                    .orElseThrow(() -> refusal);
            throw new Refusal(
                    ProofSource.BAD_OPTIONS,
                    proof.name() + " holds " + kind.title()
                            + " of a circuit. Give the key, the proof and the public inputs"
                            + (proof.binary().length == ZkvmFile.POINTS_BYTES
                                    ? ". If it is a RISC Zero seal, name its program with --program risc0:IMAGE_ID"
                                    : ""));
        }
    }

    private static byte[] readJournal(UserFile journal) {
        if (journal.isTooLong()) {
            throw new Refusal(
                    "too-long",
                    "it has more than " + UserFile.MAX_BYTES + " bytes. Give so large a journal as the content");
        }
        return journal.bytes();
    }

    private static ProofName.OfProgram name(ZkvmFile file, Zkvm zkvm, @Nullable String typed) {
        Optional<ProofName.OfProgram> own =
                file.program.map(id -> new ProofName.OfProgram(zkvm, id, OptionalInt.empty()));
        String option = "--program " + zkvm.scheme() + (zkvm == Zkvm.RISC0 ? ":IMAGE_ID" : ":VKEY");
        if (typed == null) {
            return own.orElseThrow(() -> new Refusal(
                    ProofSource.BAD_OPTIONS, "the proof does not say which program ran. Name it with " + option));
        }
        ProofName parsed = Refusal.unwrap(ProofName.parse(typed));
        if (parsed instanceof ProofName.Fixed) {
            throw new Refusal(
                    "bad-proof-name",
                    "fixed values belong in a reader's requirement, so end --program before its first +");
        }
        if (!(parsed instanceof ProofName.OfProgram name) || name.zkvm() != zkvm) {
            throw new Refusal("other-program", "the proof comes from " + zkvm.title() + ", so it needs " + option);
        }
        if (own.isPresent() && !own.get().program().equals(name.program())) {
            throw new Refusal(
                    "other-program", "the proof is about " + own.get() + ", not about the program that you named");
        }
        return name;
    }

    /** Returns the same run with its journal decoded, if the journal could be hexadecimal text or base64. */
    Optional<ProgramRun> withDecodedJournal() {
        return journal.flatMap(
                        raw -> SavedBytes.decode(raw).asOptional().filter(decoded -> !Arrays.equals(raw, decoded)))
                .map(decoded -> new ProgramRun(name, seal, Optional.of(decoded)));
    }

    /** Returns the hash of the content that the journal is, or that it names. */
    Bytes32 contentHash() {
        byte[] bytes = requiredJournal();
        if (name.hashOffset().isEmpty()) {
            return Hashes.sha256(bytes);
        }
        int offset = name.hashOffset().getAsInt();
        if (offset + Bytes32.LENGTH > bytes.length) {
            throw new Refusal(
                    AttachedProof.OTHER_CONTENT,
                    "the journal has " + Plurals.count(bytes.length, "byte") + ", so it holds no hash at offset "
                            + offset);
        }
        return Bytes32.of(Arrays.copyOfRange(bytes, offset, offset + Bytes32.LENGTH));
    }

    AttachedProof bindTo(Bytes32 contentHash) {
        if (name.hashOffset().isEmpty() && journal.isPresent() && !contentHash().equals(contentHash)) {
            throw new Refusal(
                    AttachedProof.OTHER_CONTENT,
                    "the content is not the program's journal. If the journal holds the content's SHA-256,"
                            + " add its offset to the program's name, as in @32");
        }
        return Refusal.unwrap(AttachedProof.ofProgram(
                name, seal, name.hashOffset().isPresent() ? requiredJournal() : new byte[0], contentHash));
    }

    private byte[] requiredJournal() {
        return journal.orElseThrow(() -> new Refusal(
                ProofSource.BAD_OPTIONS,
                "the proof's file does not contain the journal (SP1's public values). Give it with --journal"));
    }
}
