package org.nonos.mesh.apps.hosting.service.runtime;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.run.RerunJson;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunDigest;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.RunRecord;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.feature.ReceiptCheck;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.local.state.MadeReceipt;
import org.nonos.mesh.local.state.MakeReceiptRequest;
import org.nonos.mesh.local.state.ReceiptRequest;
import org.nonos.mesh.local.state.ReceiptView;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Publishes the records of this node's runs, and checks those of others by running them again. Calls block. */
public final class RecordService implements ReceiptCheck {
    /** The kind of receipt that names a run record. */
    private static final String EXECUTED = "executed";

    private static final int MOST_REMEMBERED = 1_024;

    private final CapsuleClient capsules;
    private final RunTable runs;
    private final SecretGuard secrets;
    private final Set<Bytes32> ranHere =
            Collections.synchronizedSet(Collections.newSetFromMap(new NewestMap<>(MOST_REMEMBERED)));

    RecordService(CapsuleClient capsules, RunTable runs, SecretGuard secrets) {
        this.capsules = capsules;
        this.runs = runs;
        this.secrets = secrets;
    }

    /** Publishes arguments, environment, input and input files, and attests. */
    public MadeReceipt attest(ProgramRun run) {
        unfit(run).ifPresent(why -> {
            throw CallFailure.conflict(ErrorCodes.NOT_RUN, "This run gets no receipt: " + why + ".");
        });
        refuseSecrets(run.asked());
        RunRecord record = publishInputs(run);
        Bytes32 id = capsules.publish(RunRecord.NAME_PREFIX + run.program().hex(), record.encode());
        ranHere.add(id);
        return capsules.state()
                .makeReceipt(MakeReceiptRequest.newBuilder()
                        .setCapsuleId(CapsuleClient.bytes(id))
                        .setKind(EXECUTED)
                        .build());
    }

    private void refuseSecrets(SandboxMessage.Run asked) {
        secrets.check("The run's input", asked.input());
        secrets.check("The program's name", asked.invocation().programName());
        asked.invocation().arguments().forEach(argument -> secrets.check("An argument of the run", argument));
        // Also the value alone, since some secrets are recognised only as a whole.
        asked.invocation().environment().stream()
                .flatMap(variable -> Stream.of(variable.substring(variable.indexOf('=') + 1), variable))
                .forEach(text -> secrets.check("An environment variable of the run", text));
        asked.files().entries().forEach((path, content) -> {
            secrets.check("The name of an input file", path);
            secrets.check("The input file " + path, content);
        });
    }

    /** Publishes what does not fit into the record, and returns the record. */
    private RunRecord publishInputs(ProgramRun run) {
        SandboxMessage.Run asked = run.asked();
        boolean inline = asked.input().length <= RunRecord.MOST_INLINE_BYTES;
        return new RunRecord(
                run.program(),
                asked.invocation(),
                inline
                        ? Bytes32.ZERO
                        : capsules.publish("input/" + run.program().hex(), asked.input()),
                inline ? asked.input() : new byte[0],
                run.ended().orElseThrow().digest(),
                asked.files().isEmpty()
                        ? Bytes32.ZERO
                        : capsules.publish(
                                "files/" + run.program().hex(), asked.files().encode()));
    }

    private static Optional<String> unfit(ProgramRun run) {
        if (!run.result().isDone()) {
            return Optional.of("it has not ended");
        }
        if (!run.opened().asks().isEmpty()) {
            return Optional.of("the program asks for the real "
                    + String.join(" and ", run.opened().asks()));
        }
        return run.ended().filter(it -> it.engine() == Engine.MIXED).isPresent()
                ? Optional.of("a function of the program is too large to be compiled")
                : run.failure();
    }

    /** A run is attested only if this node has made that record, or has come to the same, since its start. */
    @Override
    public void require(String kind, Bytes32 capsuleId) {
        if (kind.equals(EXECUTED) && !ranHere.contains(capsuleId)) {
            throw CallFailure.conflict(
                    ErrorCodes.NOT_RUN,
                    "This node attests only a run record that it has run; use mesh capsule run --receipt, or mesh capsule check first.");
        }
    }

    /** Nobody is blamed for a difference: an engine may be wrong. */
    public RerunJson check(ByteString receiptId, String allowed) {
        ReceiptView receipt = capsules.state()
                .receipt(ReceiptRequest.newBuilder().setReceiptId(receiptId).build());
        Bytes32 id = CapsuleClient.id(receipt.getCapsuleId());
        if (!receipt.getKind().equals(EXECUTED)) {
            return cannotTell(
                    id,
                    "The receipt is of the kind " + receipt.getKind()
                            + ", and only receipts of the kind executed can be checked.");
        }
        try {
            return record(id)
                    .map(record -> compare(id, record, allowed))
                    .orElseGet(() -> cannotTell(
                            id,
                            "The receipt does not name a run record that this release can read. Receipts from"
                                    + " earlier releases name only a capsule."));
        } catch (CallFailure | StatusRuntimeException e) {
            return cannotTell(id, CallFailure.of(e).detail());
        }
    }

    private Optional<RunRecord> record(Bytes32 id) {
        boolean mayBeOne = capsules.find(id)
                .map(it -> it.getName().startsWith(RunRecord.NAME_PREFIX))
                .orElse(true);
        return mayBeOne
                ? RunRecord.decode(capsules.read(id, RunRecord.MOST_BYTES)).asOptional()
                : Optional.empty();
    }

    private RerunJson compare(Bytes32 id, RunRecord record, String allowed) {
        byte[] input = record.inputCapsule().equals(Bytes32.ZERO)
                ? record.input()
                : capsules.read(record.inputCapsule(), Invocation.MOST_INPUT_BYTES);
        RunFiles files = inputFiles(record, Invocation.MOST_INPUT_BYTES - input.length);
        ProgramRun run = runs.repeat(
                record.program(), new SandboxMessage.Run(record.invocation(), input, Engine.QUICKEST, files), allowed);
        if (unfit(run).isPresent()) {
            return cannotTell(
                    id,
                    "The run on this node cannot be used for the comparison: "
                            + unfit(run).get() + ".");
        }
        RunDigest own = run.ended().orElseThrow().digest();
        if (own.equals(record.digest())) {
            ranHere.add(id);
            return new RerunJson(
                    "same",
                    "Program " + record.program().hex() + " reproduced the recorded output, exit code " + own.exitCode()
                            + " and memory in " + Plurals.count(own.steps(), "step") + ".",
                    id.hex());
        }
        Engine other = run.ended().orElseThrow().engine() == Engine.INTERPRETER ? Engine.BYTECODE : Engine.INTERPRETER;
        ProgramRun second = runs.repeat(
                record.program(), new SandboxMessage.Run(record.invocation(), input, other, files), allowed);
        String opinion = unfit(second)
                .map(why -> "The interpreter could not double-check the result: " + why + ".")
                .orElseGet(() -> second.ended().orElseThrow().digest().equals(own)
                        ? "The interpreter agrees with the compiled run here."
                        : "The interpreter disagrees with the compiled run here, so this node's engine is at fault.");
        return new RerunJson(
                "differs",
                "These results differ from the record: " + String.join(", ", own.differences(record.digest())) + ". "
                        + opinion,
                id.hex());
    }

    private RunFiles inputFiles(RunRecord record, int maxBytes) {
        if (record.filesCapsule().equals(Bytes32.ZERO)) {
            return RunFiles.NONE;
        }
        return RunFiles.decode(capsules.read(record.filesCapsule(), maxBytes))
                .asOptional()
                .orElseThrow(() -> SandboxPool.notRunnable("the record's input files are not a valid list of files"));
    }

    private static RerunJson cannotTell(Bytes32 id, String why) {
        return new RerunJson("cannot-tell", why, id.hex());
    }
}
