package org.nonos.mesh.apps.sharing.service.web.zone;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.zone.RouteJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.TypedNames;
import org.nonos.mesh.apps.sharing.zone.remote.Route;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneContent;
import reactor.core.publisher.Mono;

/** Runs the roles' blocking calls for endpoints, and words their failures. */
public final class ZoneCalls {
    /** For calls that encrypt and hash for minutes, which would keep other virtual threads from their carriers. */
    public static final Executor OWN_THREAD =
            work -> Thread.ofPlatform().name("mesh-zone-files").daemon().start(work);

    private ZoneCalls() {}

    public static <T> Mono<T> call(Supplier<T> work) {
        return Blocking.call(work).onErrorMap(ZoneFailure.class, ZoneCalls::failure);
    }

    /** Gives the work a way to ask whether the client has gone. */
    public static <T> Mono<T> cancellable(Function<BooleanSupplier, T> work) {
        AtomicBoolean cancelled = new AtomicBoolean();
        return call(() -> work.apply(cancelled::get)).doOnCancel(() -> cancelled.set(true));
    }

    public static Mono<Void> run(Runnable work) {
        return Blocking.run(work).onErrorMap(ZoneFailure.class, ZoneCalls::failure);
    }

    /** A page of a list in any order. */
    public static <T> Mono<Page<T>> page(Supplier<Stream<T>> all, Function<T, String> key, int limit, String cursor) {
        return call(() -> Paging.of(all.get().sorted(Comparator.comparing(key)).toList(), key, limit, cursor));
    }

    /** A page of zones; only those on it are read. */
    public static <T> Mono<Page<T>> pageOfZones(
            Set<Bytes32> zones,
            Function<Bytes32, Optional<T>> read,
            Function<T, String> id,
            IntSupplier total,
            int limit,
            String cursor) {
        return call(() -> Paging.first(
                zones.stream()
                        .filter(zone -> idOf(zone).compareTo(cursor) > 0)
                        .sorted(Comparator.comparing(Bytes32::hex))
                        .flatMap(zone -> read.apply(zone).stream())
                        .limit(Params.limit(limit) + 1L)
                        .toList(),
                id,
                limit,
                total.getAsInt()));
    }

    public static String idOf(Bytes32 zone) {
        return TypedNames.ZONE + zone.hex();
    }

    public static String text(TargetJson body) {
        return Objects.requireNonNullElse(body.target(), "");
    }

    public static Map<String, String> labels(ZoneContent content) {
        Map<String, String> labels = new TreeMap<>();
        content.labels().forEach((label, target) -> labels.put(label.text(), TypedNames.secretText(target)));
        return labels;
    }

    public static CallFailure failure(ZoneFailure failure) {
        String detail = failure.sentence();
        return switch (failure.reason()) {
            case BAD_INPUT -> CallFailure.badRequest(ErrorCodes.BAD_REQUEST, detail);
            case BAD_LINK -> CallFailure.badRequest(ErrorCodes.BAD_LINK, detail);
            case BAD_TICKET -> CallFailure.badRequest(ErrorCodes.BAD_TICKET, detail);
            case CONTAINS_SECRET -> CallFailure.badRequest(ErrorCodes.CONTAINS_SECRET, detail);
            case UNKNOWN_NAME -> CallFailure.notFound(ErrorCodes.UNKNOWN_NAME, detail);
            case EXPIRED -> new CallFailure(CallFailure.Kind.GONE, ErrorCodes.LINK_EXPIRED, detail);
            case WITHDRAWN -> new CallFailure(CallFailure.Kind.GONE, ErrorCodes.LINK_WITHDRAWN, detail);
            case UNREACHABLE -> new CallFailure(CallFailure.Kind.UPSTREAM_FAILED, ErrorCodes.LINK_UNREACHABLE, detail);
            case OUTDATED -> new CallFailure(CallFailure.Kind.UPSTREAM_FAILED, ErrorCodes.LINK_OUTDATED, detail);
            case NO_SUCH_ZONE -> CallFailure.notFound(ErrorCodes.NO_SUCH_ZONE, detail);
            case NO_SUCH_FILE -> CallFailure.notFound(ErrorCodes.NO_SUCH_FILE, detail);
            case NO_SUCH_READ -> CallFailure.notFound(ErrorCodes.NO_SUCH_READ, detail);
            case NOT_FOUND -> CallFailure.notFound(ErrorCodes.NOT_FOUND, detail);
            case MALFORMED -> new CallFailure(CallFailure.Kind.UNPROCESSABLE, ErrorCodes.BAD_ZONE, detail);
            case DENIED -> new CallFailure(CallFailure.Kind.FORBIDDEN, ErrorCodes.DENIED, detail);
            case CONFLICT -> CallFailure.conflict(failure.conflictCode(), detail);
            case STALE_BASE -> CallFailure.conflict(ErrorCodes.STALE_BASE, detail);
            case NO_SUCH_CAPSULE -> CallFailure.notFound(ErrorCodes.NO_SUCH_CAPSULE, detail);
            case SHRUNK -> CallFailure.conflict(ErrorCodes.RELEASE_SHRUNK, detail);
            case SUPERSEDED -> CallFailure.conflict(ErrorCodes.RELEASE_SUPERSEDED, detail);
            case KNOWN_BAD -> CallFailure.conflict(ErrorCodes.RELEASE_FAILED, detail);
            case UNAPPROVED -> new CallFailure(CallFailure.Kind.UNPROCESSABLE, ErrorCodes.PROOF_REQUIRED, detail);
            case LIMIT_REACHED -> CallFailure.conflict(ErrorCodes.LIMIT_REACHED, detail);
            case BUSY -> CallFailure.busy(detail);
            case NO_ROOM -> new CallFailure(CallFailure.Kind.NO_ROOM, ErrorCodes.RESOURCE_EXHAUSTED, detail);
        };
    }

    public static RouteJson route(Route route) {
        return new RouteJson(route.name().toLowerCase(Locale.ROOT), route.explanation());
    }
}
