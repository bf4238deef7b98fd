package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.approval.ApprovalGate;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.approval.ApprovalRefusal;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.ctl.approval.ReleaseCopy;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.rollout.Release;
import org.nonos.mesh.zone.rollout.RolloutState;

/** Applies the {@link ApprovalGate} of a followed folder. The ledger lies with the folder's state, so it moves and is backed up with the folder. */
final class FolderApprovals implements ApprovalGate.Host {

    private static final String FILE = "approvals";

    private final FolderRollout.Parts parts;
    private final FollowSource source;
    private final Path file;
    private final List<String> required;
    private final Supplier<RolloutState> state;
    private final Optional<ApprovalGate> gate;

    FolderApprovals(FolderRollout.Parts parts, List<String> required, Supplier<RolloutState> state) throws IOException {
        this.parts = parts;
        this.source = parts.source();
        this.file = parts.folder().stateFile(FILE);
        this.required = required;
        this.state = state;
        ApprovalLedger stored = stored();
        this.gate = PolicyName.of(required)
                .map(it -> new ApprovalGate(it, source.label().orElseThrow(), stored, this));
    }

    /** Refuses a name that leads through a second zone, because a thief of the first zone's key could choose that zone. */
    static void check(List<String> required, FollowSource source) {
        if (PolicyName.of(required).isPresent() && source.label().isEmpty()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "approvals belong to one label of one zone, so follow a name like stable.shop; mesh name add gives the zone a name");
        }
    }

    private ApprovalLedger stored() throws IOException {
        return Files.notExists(file)
                ? ApprovalLedger.EMPTY
                : ApprovalLedger.decode(Files.readAllBytes(file))
                        .asOptional()
                        .orElseThrow(
                                () -> new CtlFailure(
                                        ExitCode.CONFIG,
                                        file
                                                + " is damaged; restore it, or delete it to make the folder forget which approvals it has seen"));
    }

    boolean requiresAnything() {
        return !required.isEmpty();
    }

    /** Returns the part of the requirement that the node checks. */
    List<String> requiredProofs() {
        return gate.isPresent() ? List.of() : required;
    }

    void catchUp() {
        try {
            gate.ifPresent(ApprovalGate::catchUp);
        } catch (CtlFailure | UncheckedIOException _) {
            // The next lookup tries again. A release that needs the companion meets the same failure, and reports it.
        }
    }

    /** Returns when the release's approvals expire, or 0 if none are required. */
    long admit(Release release) {
        try {
            return gate.map(it -> it.admit(release, parts.clocks().get().wallMillis()))
                    .orElse(0L);
        } catch (ApprovalRefusal e) {
            throw new CtlFailure(ExitCode.UNPROVEN, "the requirement is not met: " + e.clause());
        }
    }

    /** Does the same for a release to which the folder is about to switch. */
    void admitNext(Release release) throws IOException {
        if (gate.isEmpty()) {
            stored().beforeUncheckedSwitch().ifPresent(this::store);
        }
        admit(release);
    }

    boolean hasAccepted(String capsuleId) {
        return gate.flatMap(it -> Bytes32.parseHex(capsuleId).asOptional().filter(it::hasAccepted))
                .isPresent();
    }

    @Override
    public RolloutState state() {
        return state.get();
    }

    @Override
    public ZoneAddress zone() {
        return source.zone();
    }

    @Override
    public ReleaseContent describe(Bytes32 capsule) {
        return ReleaseCopy.contentOf(source.find(capsule.hex(), List.of()));
    }

    @Override
    public byte[] read(Bytes32 companion) {
        return source.bytes(companion.hex(), Companion.MAX_BYTES);
    }

    @Override
    public void store(ApprovalLedger ledger) {
        try {
            DurableFiles.replace(file, ledger.encode());
            parts.folder().keepState();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
