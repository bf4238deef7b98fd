package org.nonos.mesh.state.intake;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nonos.mesh.proof.attached.ProvedCapsule;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.proof.receipt.InvalidReason;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.ProofTable;
import org.nonos.mesh.state.intake.RecordIntake.Result;

/** Verifies the proofs that publishers have attached, and stores them. */
public record ProofIntake(ProofTable proofs, RecordIntake records) {

    /** Takes a manifest with its proof. What this node's gossip layer has verified is not verified again. */
    public Result gossiped(byte[] payload, boolean verified, Effects<StateEffect> out) {
        return take(
                ProvedCapsule.decode(payload),
                item -> verified ? Optional.empty() : item.receipt().verify(item.manifest()),
                item -> {
                    records.manifest(item.manifest(), out);
                    proofs.addPublic(item.manifest(), item.receipt());
                },
                out);
    }

    /** Takes the proof among these receipts for the public table. */
    public Result publicly(Manifest manifest, List<byte[]> receipts, Effects<StateEffect> out) {
        return proofs.lacks(manifest.capsuleId())
                ? takeFirst(manifest, receipts, proof -> proofs.addPublic(manifest, proof), out)
                : Result.KNOWN;
    }

    /** Takes the proof among these receipts, which this node has only because it reads. */
    public Result privately(Manifest manifest, List<byte[]> receipts, Effects<StateEffect> out) {
        return proofs.of(manifest).isEmpty()
                ? takeFirst(manifest, receipts, proof -> proofs.addPrivate(manifest, proof), out)
                : Result.KNOWN;
    }

    /** An honest node sends one proof, so a reply never costs more than one verification. */
    private static Result takeFirst(
            Manifest manifest, List<byte[]> receipts, Consumer<ProvedReceipt> keep, Effects<StateEffect> out) {
        return receipts.stream()
                .filter(ProvedReceipt::isOfThisKind)
                .findFirst()
                .map(encoded -> take(ProvedReceipt.decode(encoded), proof -> proof.verify(manifest), keep, out))
                .orElse(Result.LEFT);
    }

    private static <T> Result take(
            Decoded<T> decoded,
            Function<T, Optional<InvalidReason>> verify,
            Consumer<T> keep,
            Effects<StateEffect> out) {
        if (!(decoded instanceof Decoded.Ok<T>(T value))) {
            return RecordIntake.refuse(
                    decoded.refusalCode(), !decoded.refusalCode().startsWith("unknown-"), out);
        }
        Optional<InvalidReason> flaw = verify.apply(value);
        if (flaw.isPresent()) {
            return RecordIntake.refuse(flaw.get().code(), flaw.get().isMisbehaviour(), out);
        }
        keep.accept(value);
        return Result.NEW;
    }
}
