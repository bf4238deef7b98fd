package org.nonos.mesh.gateway.service.web;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.token.PublishTokenJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Lets nobody past without the token, except to health, metrics and the page's own files, which hold no secret.
 * On every path, it refuses host names that are not this node's, so that a web site that points its name at this machine (DNS
 * rebinding) gets nowhere, and the cookie when another origin's page made the request.
 */
public final class AdminGuard implements WebFilter, Ordered {

    private static final Set<HttpMethod> SAFE = Set.of(HttpMethod.GET, HttpMethod.HEAD);
    // Both name what is let through, since paths have other spellings: /%61pi is /api to the router.
    private static final Pattern OPEN =
            Pattern.compile("/(livez|readyz|healthz|actuator/(prometheus|health(/[a-z]+)?))");
    private static final Pattern PAGE = Pattern.compile("/(login|([a-z]+/)?[a-z-]+\\.(html|js|css|svg|ico))?"
            + "|/(webjars|_static)/[a-z]+/\\d[\\d.]*/([a-z]+/){0,2}[a-z.]+\\.js");

    /** Tells the page with which token it has signed in. */
    private static final String ACCESS_HEADER = "X-Mesh-Access";

    /** Among the hosts, for a node behind address translation. DNS rebinding needs a name, so it stays impossible. */
    private static final String ANY_ADDRESS = "ip:*";

    private static final String OUTLIVES_TOKEN = "mesh.outlives-token";
    private static final String BEARER = "Bearer ";
    private static final String CONTENT_POLICY = "default-src 'self'; object-src 'none';"
            + " img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'; form-action 'self'";

    private final AdminToken token;
    private final PublishTokens publishTokens;
    private final Set<String> hosts;
    private final AllowedHosts monitoringHosts;
    private final Consumer<String> refusals;

    /**
     * @param hosts names and addresses, lower case, without ports
     * @param monitoringHosts are also admitted to health and metrics
     */
    public AdminGuard(
            AdminToken token,
            PublishTokens publishTokens,
            Set<String> hosts,
            AllowedHosts monitoringHosts,
            Consumer<String> refusals) {
        this.token = token;
        this.publishTokens = publishTokens;
        this.hosts = Set.copyOf(hosts);
        this.monitoringHosts = monitoringHosts;
        this.refusals = refusals;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        String path = request.getPath().value();
        secure(exchange.getResponse().getHeaders(), path);
        String host = request.getHeaders().getFirst(HttpHeaders.HOST);
        if (!answersTo(AllowedHosts.hostOf(host)) && !(isOpen(path) && monitoringHosts.admits(host))) {
            return refuse(exchange, unknownHost());
        }
        if (isOpen(path) || !needsToken(path)) {
            return chain.filter(exchange);
        }
        Optional<PublishTokens.Valid> scoped = bearer(request).flatMap(publishTokens::find);
        if (scoped.isPresent()) {
            return filterScoped(scoped.get(), exchange, chain);
        }
        AdminToken.Secret secret = bearer(request)
                .map(token::find)
                .orElseGet(() -> token.find(PageLogin.in(request)))
                .orElse(null);
        if (secret == null) {
            return refuse(exchange, unauthorised());
        }
        CallFailure refusal = judge(exchange, secret.kind() == AdminToken.Kind.ADMIN);
        if (refusal != null) {
            return refuse(exchange, refusal);
        }
        // An open page follows the events for hours, so a replacement also ends the requests that have already begun.
        Mono<Void> replaced = secret.whenReplaced()
                .then(Mono.defer(() -> exchange.getAttributes().containsKey(OUTLIVES_TOKEN)
                        ? Mono.never()
                        : Mono.error(unauthorised())));
        return Mono.firstWithSignal(replaced, chain.filter(exchange));
    }

    /** Lets the request that replaces a token deliver the new one. */
    public static void letOutliveToken(ServerWebExchange exchange) {
        exchange.getAttributes().put(OUTLIVES_TOKEN, true);
    }

    /** An upload can last for hours, so a revocation also ends the requests that have already begun. */
    private Mono<Void> filterScoped(PublishTokens.Valid scoped, ServerWebExchange exchange, WebFilterChain chain) {
        PublishTokenJson shown = scoped.token();
        exchange.getResponse().getHeaders().set(ACCESS_HEADER, shown.scope());
        if (shown.scope().equals(PublishTokenJson.MANAGER)) {
            if (!ManagerScope.admits(exchange.getRequest())) {
                return refuse(
                        exchange,
                        new CallFailure(
                                CallFailure.Kind.FORBIDDEN,
                                ErrorCodes.MANAGER_ONLY_TOKEN,
                                "A manager token may not make this call. Use the token in the file admin-token."));
            }
        } else if (shown.scope().equals(PublishTokenJson.DOWNLOAD)) {
            if (!DownloadScope.admit(exchange.getRequest(), shown.label())) {
                return refuse(
                        exchange,
                        new CallFailure(
                                CallFailure.Kind.FORBIDDEN,
                                ErrorCodes.READ_ONLY_TOKEN,
                                "This token can only read the follow of " + shown.label()
                                        + ", and download its release."));
            }
        } else if (!PublishScope.admit(exchange.getRequest(), shown)) {
            return refuse(
                    exchange,
                    new CallFailure(
                            CallFailure.Kind.FORBIDDEN,
                            ErrorCodes.PUBLISH_ONLY_TOKEN,
                            "This token can only publish under " + shown.label()
                                    + ", undo its own release, and read that label's status. Anything else needs the token in the file admin-token."));
        }
        Caller.markToken(exchange, shown.tokenId());
        return Mono.firstWithSignal(
                scoped.whenRevoked().then(Mono.error(AdminGuard::unauthorised)), chain.filter(exchange));
    }

    private Mono<Void> refuse(ServerWebExchange exchange, CallFailure refusal) {
        refusals.accept("admin-" + refusal.code());
        return ProblemHandler.write(exchange, Problem.of(refusal));
    }

    /** Returns nothing if the header is missing, and an empty text if it has another scheme. */
    private static Optional<String> bearer(ServerHttpRequest request) {
        return Optional.ofNullable(request.getHeaders().getFirst(HttpHeaders.AUTHORIZATION))
                .map(it -> it.startsWith(BEARER) ? it.substring(BEARER.length()).strip() : "");
    }

    private static CallFailure unknownHost() {
        return new CallFailure(
                CallFailure.Kind.FORBIDDEN,
                ErrorCodes.UNKNOWN_HOST,
                "This node does not accept requests for that host name; use 127.0.0.1, or list the name"
                        + " in mesh.gateway.admin-hosts.");
    }

    static boolean isOpen(String path) {
        return OPEN.matcher(path).matches();
    }

    private static boolean needsToken(String path) {
        return !PAGE.matcher(path).matches();
    }

    private static @Nullable CallFailure judge(ServerWebExchange exchange, boolean admin) {
        ServerHttpRequest request = exchange.getRequest();
        if (admin) {
            Caller.markOperator(exchange);
        }
        exchange.getResponse().getHeaders().set(ACCESS_HEADER, admin ? "admin" : "read-only");
        if (!admin && !onlyLooks(request)) {
            return new CallFailure(
                    CallFailure.Kind.FORBIDDEN,
                    ErrorCodes.READ_ONLY_TOKEN,
                    "This token is read-only. To make changes, use the token in the file admin-token.");
        }
        return bearer(request).isEmpty() && isForeign(request)
                ? new CallFailure(
                        CallFailure.Kind.FORBIDDEN,
                        ErrorCodes.OTHER_ORIGIN,
                        "Requests from other web sites may not change this node. Use the node's own page or the"
                                + " mesh command.")
                : null;
    }

    boolean answersTo(String host) {
        return hosts.contains(host) || hosts.contains(ANY_ADDRESS) && AllowedHosts.isAddress(host);
    }

    private static CallFailure unauthorised() {
        return new CallFailure(
                CallFailure.Kind.UNAUTHENTICATED,
                ErrorCodes.TOKEN_MISSING_OR_WRONG,
                "This request needs a valid token in the header Authorization: Bearer TOKEN. A publish token that is wrong or revoked"
                        + " is replaced with mesh rollout token create. The operator's own token is in gateway/admin-token in the node's data folder.");
    }

    /** A read with {@code fetch} builds circuits and may pay fares. */
    static boolean onlyLooks(ServerHttpRequest request) {
        return SAFE.contains(request.getMethod())
                && request.getQueryParams().getOrDefault("fetch", List.of()).stream()
                        .allMatch("false"::equals);
    }

    private static boolean isForeign(ServerHttpRequest request) {
        // Images and navigations send no Origin, and SameSite lets the cookie through from other ports of this host.
        String site = request.getHeaders().getFirst("Sec-Fetch-Site");
        if ("same-site".equals(site) || "cross-site".equals(site)) {
            return true;
        }
        String origin = request.getHeaders().getOrigin();
        if (origin == null || request.getHeaders().containsHeader(PageLogin.KEY_HEADER) || onlyLooks(request)) {
            return false;
        }
        try {
            String authority = URI.create(origin).getAuthority();
            return authority == null
                    || !authority.equalsIgnoreCase(request.getHeaders().getFirst(HttpHeaders.HOST));
        } catch (IllegalArgumentException e) {
            return true;
        }
    }

    private static void secure(HttpHeaders headers, String path) {
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Content-Security-Policy", CONTENT_POLICY);
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        headers.set("Cross-Origin-Opener-Policy", "same-origin");
        // The page's files too, or a browser would mix the modules of two releases.
        headers.setCacheControl("no-store");
        if (needsToken(path)) {
            // Or nginx holds events back, and writes capsules to its disk.
            headers.set("X-Accel-Buffering", "no");
        }
    }

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 10;
    }
}
