package org.nonos.mesh.gateway.service.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.follow.CapsuleHost;
import org.nonos.mesh.gateway.follow.FollowFailure;
import org.nonos.mesh.gateway.follow.FollowSpec;
import org.nonos.mesh.gateway.follow.Release;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.DeniedCapsule;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.runtime.CapsuleClient;
import org.nonos.mesh.gateway.service.runtime.FollowedSites;
import org.nonos.mesh.gateway.service.runtime.RunningTree;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.local.state.TransferView;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.follow.LabelName;
import reactor.core.Exceptions;

/** Carries out the work of follows with the state layer and the runtime. */
record NodeCapsules(CapsuleClient capsules, FollowedSites sites, RequirementGuard guard, RunningTree running)
        implements CapsuleHost {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration MAX_STALL = Duration.ofMinutes(5);
    private static final Set<String> REFUSALS = Set.of(
            ErrorCodes.PROOF_REQUIRED,
            ErrorCodes.NOT_RUNNABLE,
            ErrorCodes.NEEDS_PERMISSION,
            ErrorCodes.DENIED,
            ErrorCodes.PORT_IN_USE);

    static String series(String publisherHex, String name) {
        return publisherHex + "/" + name;
    }

    @Override
    public CapsuleHost.Copy copyOf(Bytes32 capsule) {
        return call(() -> capsules.find(capsule))
                .filter(CapsuleView::getHeld)
                .map(it -> it.getPinned() ? CapsuleHost.Copy.PINNED : CapsuleHost.Copy.HELD)
                .orElse(CapsuleHost.Copy.MISSING);
    }

    @Override
    public void pin(Bytes32 capsule) {
        run(() -> capsules.pin(capsule, true));
    }

    @Override
    public boolean release(Bytes32 capsule, boolean delete) {
        if (running.activities().containsKey(capsule)) {
            return false;
        }
        run(() -> capsules.find(capsule).ifPresent(_ -> {
            capsules.pin(capsule, false);
            cancelFetch(capsule);
            if (delete) {
                capsules.state().removeCapsule(CapsuleClient.about(capsule));
            }
        }));
        return true;
    }

    private void cancelFetch(Bytes32 capsule) {
        try {
            capsules.state().cancelFetch(CapsuleClient.about(capsule));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
        }
    }

    @Override
    public Release.Details prepare(FollowSpec spec, Bytes32 capsule, BooleanSupplier wanted) {
        FollowSpec.Terms terms = spec.terms();
        return call(() -> capsules.leased(capsule, () -> {
            requireProof(terms, capsule);
            startFetch(capsule, terms.listed()).ifPresent(transfer -> await(transfer, wanted));
            // Only now can the proof be compared with the content, which happens before a byte is released.
            capsules.range(capsule, 0, 1);
            requireProof(terms, capsule);
            capsules.pin(capsule, true);
            CapsuleView view = capsules.state().capsule(CapsuleClient.about(capsule));
            return new Release.Details(
                    series(Params.hex(view.getPublisher()), view.getName()),
                    view.getVersion(),
                    terms.serves() ? sites.check(capsule, String.join(",", terms.allowed())) : "");
        }));
    }

    private void requireProof(FollowSpec.Terms terms, Bytes32 capsule) {
        if (!terms.required().isEmpty()) {
            guard.check(
                            capsule.hex(),
                            terms.required(),
                            terms.listed() ? RequirementGuard.Lookup.ANNOUNCED : RequirementGuard.Lookup.UNLISTED)
                    .block();
        }
    }

    /** The state layer refuses to fetch a held capsule, but a listed request still makes it offer the copy. */
    private Optional<TransferView> startFetch(Bytes32 capsule, boolean listed) {
        try {
            return Optional.of(capsules.state()
                    .fetch(FetchRequest.newBuilder()
                            .setCapsuleId(ByteString.copyFrom(capsule.toArray()))
                            .setUnlisted(!listed)
                            .build()));
        } catch (StatusRuntimeException e) {
            boolean refused = CallFailure.of(e).kind() != CallFailure.Kind.UNAVAILABLE;
            if (refused && copyOf(capsule) != CapsuleHost.Copy.MISSING) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** A fetch that is given up goes on until {@link #release}, because another follow may need it. */
    private void await(TransferView started, BooleanSupplier wanted) {
        TransferView transfer = started;
        long progressAtNanos = System.nanoTime();
        while (transfer.getState().equals("running")
                && wanted.getAsBoolean()
                && System.nanoTime() - progressAtNanos < MAX_STALL.toNanos()) {
            LockSupport.parkNanos(POLL.toNanos());
            long doneBytes = transfer.getDoneBytes();
            transfer = capsules.transfer(transfer.getTransferId());
            if (transfer.getDoneBytes() != doneBytes) {
                progressAtNanos = System.nanoTime();
            }
        }
        if (!transfer.getState().equals("done")) {
            throw CallFailure.conflict(
                    ErrorCodes.CAPSULE_NOT_HELD,
                    transfer.getFailure().isEmpty()
                            ? "The fetch makes no progress; check that a holder is online and that the disk has room."
                            : transfer.getFailure());
        }
    }

    @Override
    public void probe(FollowSpec spec, Bytes32 capsule) {
        run(() -> sites.probe(capsule, spec.probePath()));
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
                        sinceMillis)));
    }

    @Override
    public void withdraw(LabelName name) {
        sites.withdraw(name.text());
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
        } catch (FollowFailure e) {
            throw e;
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw ZoneFailure.interrupted();
            }
            CallFailure failure = DeniedCapsule.in(e).orElseGet(() -> CallFailure.of(Exceptions.unwrap(e)));
            throw new FollowFailure(failure.code(), failure.detail(), REFUSALS.contains(failure.code()));
        }
    }
}
