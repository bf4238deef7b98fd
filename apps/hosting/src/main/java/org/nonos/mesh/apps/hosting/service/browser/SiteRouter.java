package org.nonos.mesh.apps.hosting.service.browser;

import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.runtime.AdjacentSites;
import org.nonos.mesh.apps.hosting.service.site.Exchange;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.apps.hosting.service.site.SitePolicy;
import org.nonos.mesh.apps.hosting.service.site.StaticFiles;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.http.HttpStatus;

/** Leads a request from its host name to a site. */
record SiteRouter(
        SiteNames names,
        AliasTable aliases,
        ZoneSites zones,
        Capsules capsules,
        AdjacentSites previous,
        ServiceProxy services) {

    static final String LOCALHOST = ".localhost";
    static final String MESH = ".mesh";

    /** A link's contacts are dropped: a web page has no say in whom the node asks. */
    private static final Pattern LINK = Pattern.compile(
            "(?is)/\\.mesh/(?:mesh:)?([a-z0-9.-]{1,240}?)(?:\\+[a-z2-7+]++)?(?:\\.mesh)?(?:/|(?=\\?)|$)(.*)");

    /** Opens site capsules, and fetches them if necessary. */
    interface Capsules {
        Site view(Bytes32 id);
    }

    /** @param suffix of the request's host: {@link #LOCALHOST} or {@link #MESH} */
    void route(Exchange exchange, String suffix, Callers callers) throws IOException {
        String name = exchange.host().substring(0, exchange.host().length() - suffix.length());
        Matcher link = LINK.matcher(exchange.target());
        if (link.matches()) {
            // The question is asked in the other origin, where this site's scripts cannot answer it.
            exchange.redirect(HttpStatus.FOUND, exchange.originOf(link.group(1) + suffix) + "/" + link.group(2));
        } else if (AliasTable.isAlias(name)) {
            Initiator.admitToAlias(exchange);
            serveAlias(name, exchange, suffix);
        } else if (suffix.equals(MESH) && name.endsWith(SiteNames.CAPSULE_SUFFIX)) {
            callers.requireMayUse(name, exchange);
            Site site = capsules.view(((SiteTarget.Capsule) names.locate(name).target()).id());
            SitePolicy.openToMesh(exchange);
            new StaticFiles(site, exchange).serve();
        } else {
            callers.requireMayUse(name, exchange);
            Optional<String> wanted = Initiator.admitToName(exchange);
            if (wanted.isPresent()) {
                enter(
                        locate(suffix.equals(MESH) ? name + ":" + exchange.port() : name),
                        wanted.get(),
                        exchange,
                        suffix);
            }
        }
    }

    /** A label's alias redirects once a follow has begun or ended, or once the label no longer names a capsule. */
    private void serveAlias(String alias, Exchange exchange, String suffix) throws IOException {
        String stored = aliases.find(alias)
                .orElseThrow(
                        () -> CallFailure.notFound(
                                ErrorCodes.UNKNOWN_NAME,
                                "This address works only on the node that made it. Run mesh open with the site's name or link."));
        SiteNames.Located site = names.restore(stored, ZoneSites.isReload(exchange));
        if (aliases.aliasOf(site.target()).equals(alias)) {
            serve(site.target(), exchange);
        } else {
            enter(site, exchange.target(), exchange, suffix);
        }
    }

    private SiteNames.Located locate(String name) {
        try {
            return names.locate(name);
        } catch (ZoneFailure e) {
            throw e.reason() == ZoneFailure.Reason.UNKNOWN_NAME
                    ? CallFailure.notFound(
                            ErrorCodes.UNKNOWN_NAME,
                            e.sentence()
                                    + " The command mesh name list shows your names, and mesh name add NAME LINK adds one.")
                    : e;
        }
    }

    /** No site's script runs under a name: it would learn the name, and share its storage with whatever has the name next. */
    private void enter(SiteNames.Located site, String wanted, Exchange exchange, String suffix) throws IOException {
        String path = !site.path().isEmpty() && wanted.equals("/") ? site.path() : site.path() + wanted;
        if (suffix.equals(MESH) && site.target() instanceof SiteTarget.Service service) {
            exchange.redirect(HttpStatus.TEMPORARY_REDIRECT, service.identity() + path);
        } else if (suffix.equals(MESH) && site.path().isEmpty() && !Initiator.isBrowser(exchange)) {
            serve(site.target(), exchange);
        } else {
            exchange.redirect(
                    HttpStatus.TEMPORARY_REDIRECT, exchange.originOf(aliases.add(site.target()) + suffix) + path);
        }
    }

    private void serve(SiteTarget target, Exchange exchange) throws IOException {
        switch (target) {
            case SiteTarget.Zone(ZoneLink link) -> zones.serve(link, exchange);
            case SiteTarget.Capsule(Bytes32 id) -> new StaticFiles(capsules.view(id), exchange).serve();
            case SiteTarget.Labelled it ->
                new StaticFiles(capsules.view(it.capsule()), () -> previousOf(it), exchange).serve();
            case SiteTarget.Service service -> services.forward(service, exchange);
        }
    }

    private Optional<Site> previousOf(SiteTarget.Labelled site) {
        return names.follows()
                .find(site.zone().address().id().hash(), site.label())
                .flatMap(follow -> previous.before(follow.name(), site.capsule()));
    }

    /** Looks a site up, and returns its URL on this port. */
    String open(String typed, boolean stale, int port) {
        SiteNames.Located site = names.locate(typed);
        switch (site.target()) {
            case SiteTarget.Zone(ZoneLink link) -> zones.lookUp(link, stale);
            case SiteTarget.Capsule(Bytes32 id) -> capsules.view(id);
            case SiteTarget.Labelled it -> capsules.view(it.capsule());
            case SiteTarget.Service _ -> {
                // Only a request shows whether it answers.
            }
        }
        return "http://" + aliases.add(site.target()) + LOCALHOST + ":" + port
                + (site.path().isEmpty() ? "/" : site.path());
    }
}
