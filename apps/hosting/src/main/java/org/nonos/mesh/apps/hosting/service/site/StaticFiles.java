package org.nonos.mesh.apps.hosting.service.site;

import java.io.IOException;
import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * Chooses what answers a request to a site, as static hosts do.
 *
 * @param previous supplies the version that open pages may still refer to; it is asked only for a hashed asset that the site lacks
 * @param later supplies, one with each call, the versions that other replicas may run already, and may wait for them
 */
public record StaticFiles(
        Site site, Supplier<Optional<Site>> previous, Supplier<Optional<Site>> later, Exchange exchange) {

    /** A single-page app opts in by having this file, which answers for all paths that do not exist. */
    private static final String FALLBACK = "200.html";

    private static final String NOT_FOUND = "404.html";
    private static final Set<String> KNOWN_METHODS =
            Set.of("POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH");

    public StaticFiles(Site site, Supplier<Optional<Site>> previous, Exchange exchange) {
        this(site, previous, Optional::empty, exchange);
    }

    public StaticFiles(Site site, Exchange exchange) {
        this(site, Optional::empty, exchange);
    }

    public void serve() throws IOException {
        if (!exchange.isGetOrHead()) {
            exchange.response().header(HttpHeaders.ALLOW, "GET, HEAD");
            exchange.sendEmpty(
                    KNOWN_METHODS.contains(exchange.request().method().name())
                            ? HttpStatus.METHOD_NOT_ALLOWED
                            : HttpStatus.NOT_IMPLEMENTED);
            return;
        }
        RequestPath asked = RequestPath.of(exchange.target())
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_REQUEST,
                        "The path is malformed, or leads out of the site; write a percent sign in a name as %25."));
        if (!(asked.slash() ? serveFolder(asked) : serveFile(asked))) {
            serveMissing(asked);
        }
    }

    private boolean serveFolder(RequestPath asked) throws IOException {
        if (send(index(asked))) {
            return true;
        }
        Optional<String> folder = folder(asked);
        return folder.isPresent() && Listing.send(exchange, site, folder.get());
    }

    private boolean serveFile(RequestPath asked) throws IOException {
        if (send(file(asked.path()))) {
            return true;
        }
        boolean hasIndex = index(asked).isPresent();
        if (!hasIndex && send(file(asked.path() + ".html"))) {
            return true;
        }
        if (hasIndex || folder(asked).isPresent()) {
            exchange.redirect(HttpStatus.MOVED_PERMANENTLY, asked.withSlash());
            return true;
        }
        return HashedAssets.includes(asked.path()) && serveFromOtherVersion(asked.path());
    }

    private boolean serveFromOtherVersion(String path) throws IOException {
        for (Optional<Site> other = previous.get().or(later); other.isPresent(); other = later.get()) {
            StaticFiles files = new StaticFiles(other.get(), exchange.uncached());
            if (files.send(files.file(path))) {
                return true;
            }
        }
        return false;
    }

    private void serveMissing(RequestPath asked) throws IOException {
        // A missing script or picture must not be answered with the app's page.
        boolean route =
                !asked.path().substring(asked.path().lastIndexOf('/') + 1).contains(".")
                        || exchange.header(HttpHeaders.ACCEPT).contains("text/html");
        if (!(route && new StaticFiles(site, exchange.uncached()).send(file(FALLBACK)))) {
            Site.Entry page = file(NOT_FOUND)
                    .orElseThrow(() -> CallFailure.notFound(
                            ErrorCodes.NOT_FOUND,
                            "This site has no such page; check the path, which is case-sensitive."));
            new FileResponse(site, page, exchange).sendWhole(HttpStatus.NOT_FOUND);
        }
    }

    private boolean send(Optional<Site.Entry> file) throws IOException {
        if (file.isPresent()) {
            new FileResponse(site, file.get(), exchange).send();
        }
        return file.isPresent();
    }

    private Optional<Site.Entry> index(RequestPath folder) throws IOException {
        Optional<Site.Entry> usual = file(folder.child("index.html"));
        return usual.isPresent() ? usual : file(folder.child("index.htm"));
    }

    private Optional<Site.Entry> file(String path) throws IOException {
        return find(path).filter(it -> !it.folder());
    }

    private Optional<String> folder(RequestPath asked) throws IOException {
        return asked.path().isEmpty()
                ? Optional.of("")
                : find(asked.path()).filter(Site.Entry::folder).map(Site.Entry::path);
    }

    /** macOS names files with decomposed accents, and editors write composed ones into links. */
    private Optional<Site.Entry> find(String path) throws IOException {
        for (String spelling : new LinkedHashSet<>(List.of(
                path,
                Normalizer.normalize(path, Normalizer.Form.NFD),
                Normalizer.normalize(path, Normalizer.Form.NFC)))) {
            Optional<Site.Entry> entry = site.find(spelling);
            if (entry.isPresent()) {
                return entry;
            }
        }
        return Optional.empty();
    }
}
