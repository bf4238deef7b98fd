package org.nonos.mesh.apps.hosting.service.browser;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.nonos.mesh.apps.hosting.service.site.Caches;
import org.nonos.mesh.apps.hosting.service.site.Exchange;
import org.nonos.mesh.apps.hosting.service.site.NodePage;
import org.nonos.mesh.apps.hosting.service.site.StaticFiles;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.reader.BrowsedZone;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.reader.ZoneResolver;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/** Serves zones as sites. A lookup is used for five minutes, or until the node knows better. Calls block. */
final class ZoneSites {

    private static final Duration LOOKUP_LIFETIME = Duration.ofMinutes(5);
    private static final int MAX_ZONES = 64;

    /** Before a path: the reader has seen the warning that the zone has expired. */
    private static final String ACCEPT_STALE = "/.mesh-stale";

    private record Opened(FoundZone zone, Optional<BrowsedZone> files) {}

    private final NodeRoles roles;
    private final LongSupplier clock;

    /** Soft, since a hostile index takes megabytes. */
    private final Cache<ZoneLink, Opened> opened = CacheBuilder.newBuilder()
            .maximumSize(MAX_ZONES)
            .expireAfterWrite(LOOKUP_LIFETIME)
            .softValues()
            .build();

    private final Cache<ZoneLink, Boolean> staleAccepted = CacheBuilder.newBuilder()
            .maximumSize(MAX_ZONES)
            .expireAfterAccess(Duration.ofHours(1))
            .build();

    ZoneSites(NodeRoles roles, LongSupplier clock) {
        this.roles = roles;
        this.clock = clock;
    }

    static ZoneLink rootOf(ZoneLink link) {
        return new ZoneLink(link.address(), "", link.min(), link.mirrors(), Optional.empty(), link.contacts());
    }

    Resolution start(String typed) {
        return roles.resolver().start(typed);
    }

    /** Resolves the next label of a name, with a recent lookup of its zone if there is one. */
    Resolution next(Resolution.Pending pending) {
        return ZoneResolver.next(pending, open(rootOf(pending.zone())).zone());
    }

    /** Makes the next use of this zone look it up again. */
    void forget(ZoneLink link) {
        opened.invalidate(rootOf(link));
    }

    void requireAllowed(ZoneLink link) {
        roles.denied().requireAllowed(link.address().id().hash());
    }

    /** Throws if the zone cannot be shown now. */
    void lookUp(ZoneLink link, boolean stale) {
        staleAccepted.put(link, stale);
        opened.invalidate(link);
        open(link);
    }

    void serve(ZoneLink link, Exchange exchange) throws IOException {
        if (exchange.target().startsWith(ACCEPT_STALE + "/")) {
            staleAccepted.put(link, true);
            exchange.redirect(
                    HttpStatus.FOUND,
                    exchange.originOf(exchange.host()) + exchange.target().substring(ACCEPT_STALE.length()));
            return;
        }
        if (isReload(exchange)) {
            opened.invalidate(link);
        }
        try {
            serve(open(link), exchange);
        } catch (ZoneFailure e) {
            // Other nodes may hold the zone by now.
            opened.invalidate(link);
            if (e.reason() != ZoneFailure.Reason.EXPIRED
                    || acceptsStale(link)
                    || exchange.response().hasSentHeaders()) {
                throw e;
            }
            NodePage.sendQuestion(
                    exchange,
                    HttpStatus.GONE,
                    "This link has expired",
                    e.sentence() + " Pages that this node has read can still be shown, but they may be out of date.",
                    "Show the old version",
                    ACCEPT_STALE + exchange.target());
        }
    }

    private static void serve(Opened version, Exchange exchange) throws IOException {
        ZoneHead head = version.zone().head();
        if (version.files().isPresent()) {
            version.files()
                    .get()
                    .read(reader -> new StaticFiles(new ZoneSite(head, Optional.of(reader)), exchange).serve());
        } else {
            new StaticFiles(new ZoneSite(head, Optional.empty()), exchange).serve();
        }
    }

    /** Of a page; a browser may send the same header for each of its files. */
    static boolean isReload(Exchange exchange) {
        return Set.of("max-age=0", "no-cache").contains(exchange.header(HttpHeaders.CACHE_CONTROL))
                && (Initiator.isNavigation(exchange) || !Initiator.isBrowser(exchange));
    }

    private Opened open(ZoneLink link) {
        requireAllowed(link);
        Opened cached = opened.getIfPresent(link);
        if (cached != null && !isCurrent(link, cached.zone().head())) {
            opened.asMap().remove(link, cached);
        }
        return Caches.get(opened, link, () -> {
            FoundZone zone = roles.resolver().find(link, acceptsStale(link));
            return new Opened(zone, roles.reads().browse(zone));
        });
    }

    private boolean isCurrent(ZoneLink link, ZoneHead head) {
        Bytes32 zone = head.zone().hash();
        return (head.isLive(clock.getAsLong()) || acceptsStale(link))
                && Stream.concat(
                                roles.resolver().stored(zone).stream(),
                                roles.owned().find(zone).map(OwnedZone::head).stream())
                        .noneMatch(known -> known.version().compareTo(head.version()) > 0);
    }

    private boolean acceptsStale(ZoneLink link) {
        return Objects.requireNonNullElse(staleAccepted.getIfPresent(link), false);
    }
}
