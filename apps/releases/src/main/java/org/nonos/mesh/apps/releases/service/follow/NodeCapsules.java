package org.nonos.mesh.apps.releases.service.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleClient;
import org.nonos.mesh.apps.hosting.service.runtime.FollowedSites;
import org.nonos.mesh.apps.hosting.service.runtime.Permissions;
import org.nonos.mesh.apps.hosting.service.runtime.RunningTree;
import org.nonos.mesh.apps.releases.follow.CapsuleHost;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.DeniedCapsule;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.local.state.HintRequest;
import org.nonos.mesh.local.state.ProofRequest;
import org.nonos.mesh.local.state.TransferView;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Exceptions;

/** Carries out the work of follows with the state layer and the runtime. */
public final class NodeCapsules implements CapsuleHost {
    private static final Logger LOG = LoggerFactory.getLogger(FollowTable.class);
    private static final int MAX_CHECKED = 256;
    private static final Set<String> REFUSALS =
            Set.of(ErrorCodes.PROOF_REQUIRED, ErrorCodes.NOT_RUNNABLE, ErrorCodes.NEEDS_PERMISSION, ErrorCodes.DENIED);
    private static final Set<String> OBSTACLES = Set.of(
            ErrorCodes.PORT_IN_USE,
            ErrorCodes.FOLDER_UNWRITABLE,
            ErrorCodes.RESOURCE_EXHAUSTED,
            ErrorCodes.LIMIT_REACHED,
            ErrorCodes.TRAFFIC_POSTPONED);

    private record Check(Bytes32 capsule, String allowed) {}

    private final CapsuleClient capsules;
    private final FollowedSites sites;
    private final RequirementGuard guard;
    private final RunningTree running;
    private final VolumeFolders folders;
    private final SlowLookups lookups;
    /**
     * The kinds of the capsules that the runtime has accepted. Its settings last as long as this process, and asking it again each minute
     * would keep the sandbox of an idle program alive.
     */
    private final Map<Check, String> checked = Collections.synchronizedMap(new BoundedMap<>(MAX_CHECKED));

    NodeCapsules(
            CapsuleClient capsules,
            FollowedSites sites,
            RequirementGuard guard,
            RunningTree running,
            SlowLookups lookups) {
        this.lookups = lookups;
        this.capsules = capsules;
        this.sites = sites;
        this.guard = guard;
        this.running = running;
        this.folders = new VolumeFolders(capsules);
    }

    @Override
    public void claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare, boolean listed) {
        run(() -> capsules.claim(owner, needed, spare, listed));
    }

    @Override
    public Set<String> owners() {
        return call(capsules::owners);
    }

    /** Removes the operator's pin, and deletes nothing. */
    public void unpin(Bytes32 capsule) {
        // A site that the operator has started by hand shares the pin, and still needs it.
        if (!running.activities().containsKey(capsule) || sites.nameOf(capsule).isPresent()) {
            run(() -> capsules.find(capsule).ifPresent(_ -> capsules.pin(capsule, false)));
        }
    }

    @Override
    public Optional<Release.Details> describeCopy(Bytes32 capsule) {
        return call(() -> capsules.find(capsule).filter(CapsuleView::getHeld).map(view -> {
            // The state layer compares a proof with the content before it releases a byte.
            capsules.range(capsule, 0, 1);
            return new Release.Details(
                    Release.Details.series(Params.hex(view.getPublisher()), view.getName()), view.getVersion(), "");
        }));
    }

    @Override
    public String kindOf(FollowSpec spec, Bytes32 capsule) {
        String allowed = String.join(",", spec.terms().allowed());
        return call(() -> kindOf(
                new Check(capsule, spec.terms().required().isEmpty() ? allowed : Permissions.ofProved(allowed))));
    }

    private String kindOf(Check check) {
        String kind = checked.get(check);
        if (kind == null) {
            kind = sites.check(check.capsule(), check.allowed());
            checked.put(check, kind);
        }
        return kind;
    }

    @Override
    public long publishedCycle(FollowSpec spec, Bytes32 capsule) {
        return manifest(spec, capsule).getPublishedCycle();
    }

    @Override
    public ReleaseContent describe(FollowSpec spec, Bytes32 capsule) {
        CapsuleView view = manifest(spec, capsule);
        return new ReleaseContent(
                view.getLength(),
                view.getDataShards(),
                Bytes32.of(view.getShardRoot().toByteArray()),
                view.getName(),
                view.getVersion());
    }

    @Override
    public byte[] read(Bytes32 capsule, int maxBytes) {
        return call(() -> capsules.range(capsule, 0, maxBytes).toByteArray());
    }

    private CapsuleView manifest(FollowSpec spec, Bytes32 capsule) {
        return call(() -> capsules.find(capsule)
                .orElseGet(() -> lookups.repeat(
                        () -> true,
                        () -> capsules.state()
                                .findProof(ProofRequest.newBuilder()
                                        .setCapsuleId(ByteString.copyFrom(capsule.toArray()))
                                        .setAnnounced(spec.terms().listed())
                                        .build()))));
    }

    @Override
    public void fetch(FollowSpec spec, Bytes32 capsule, Optional<Bytes32> running, BooleanSupplier wanted) {
        run(() -> lookups.repeat(
                        wanted, () -> startFetch(capsule, running, spec.terms().listed(), spec.direct()))
                .ifPresent(transfer -> capsules.awaitFetch(transfer, wanted)));
    }

    @Override
    public byte[] digestsOf(Bytes32 capsule) {
        return call(() -> folders.contentOf(capsule, false).digests());
    }

    @Override
    public void hint(AccessKey key, Bytes32 capsule, NodeId source) {
        HintRequest.Builder request = HintRequest.newBuilder()
                .setAccessKey(ByteString.copyFrom(key.secret().toArray()));
        request.addCapsulesBuilder()
                .setCapsuleId(ByteString.copyFrom(capsule.toArray()))
                .setSource(ByteString.copyFrom(source.toArray()));
        run(() -> capsules.state().hint(request.build()));
    }

    @Override
    public void offer(Bytes32 capsule) {
        run(() -> startFetch(capsule, Optional.empty(), true, false));
    }

    @Override
    public void requireProof(FollowSpec spec, Bytes32 capsule) {
        run(() -> guard.check(
                        capsule.hex(),
                        spec.terms().required(),
                        spec.terms().listed() ? RequirementGuard.Lookup.ANNOUNCED : RequirementGuard.Lookup.UNLISTED)
                .block());
    }

    /** The state layer refuses to fetch a held capsule, but a listed request still makes it offer the copy. */
    private Optional<TransferView> startFetch(Bytes32 capsule, Optional<Bytes32> base, boolean listed, boolean direct) {
        try {
            return Optional.of(capsules.state()
                    .fetch(FetchRequest.newBuilder()
                            .setCapsuleId(ByteString.copyFrom(capsule.toArray()))
                            .setUnlisted(!listed)
                            .setForFollow(true)
                            .setDirect(direct)
                            .setBase(base.map(it -> ByteString.copyFrom(it.toArray()))
                                    .orElse(ByteString.EMPTY))
                            .build()));
        } catch (StatusRuntimeException e) {
            boolean refused = CallFailure.of(e).kind() != CallFailure.Kind.UNAVAILABLE;
            if (refused && capsules.find(capsule).filter(CapsuleView::getHeld).isPresent()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void probe(FollowSpec spec, Bytes32 capsule) {
        run(() -> sites.probe(capsule, spec.probePath()));
    }

    @Override
    public void stage(String folder, Bytes32 capsule, boolean outsideLinks) {
        run(() -> folders.stage(folder, capsule, outsideLinks));
    }

    @Override
    public void show(String folder, Bytes32 capsule, boolean outsideLinks) {
        run(() -> folders.show(folder, capsule, outsideLinks));
    }

    @Override
    public void serve(FollowSpec spec, Release release, long sinceMillis) {
        String serviceId = Hashes.domain(
                        "followed-service",
                        release.zone().toArray(),
                        spec.name().label().text().getBytes(UTF_8))
                .hex()
                .substring(0, 16);
        run(() -> sites.serve(
                spec.name().text(),
                new FollowedSites.Deployment(
                        serviceId,
                        spec.terms().atNode(),
                        release.capsule(),
                        release.details().kind(),
                        sinceMillis,
                        spec.listen().map(it -> new InetSocketAddress(InetAddress.ofLiteral(it.host()), it.port())))));
    }

    @Override
    public void withdraw(LabelName name) {
        sites.withdraw(name.text());
    }

    @Override
    public void log(String line) {
        LOG.info("{}", line);
    }

    private static void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    private static <T> T call(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw ZoneFailure.interrupted();
            }
            CallFailure failure = DeniedCapsule.in(e).orElseGet(() -> CallFailure.of(Exceptions.unwrap(e)));
            throw new RolloutFailure(kindOf(failure.code()), failure.code(), failure.detail());
        }
    }

    private static RolloutFailure.Kind kindOf(String code) {
        if (REFUSALS.contains(code)) {
            return RolloutFailure.Kind.REFUSED;
        }
        return OBSTACLES.contains(code) ? RolloutFailure.Kind.BLOCKED : RolloutFailure.Kind.TRANSIENT;
    }
}
