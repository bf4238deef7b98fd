package org.nonos.mesh.gateway.service.web;

import io.swagger.v3.oas.annotations.Hidden;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseCookie;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Turns the token into the {@link PageLogin} of the web page. */
@Hidden
@RestController
public class LoginController {

    private static final Duration COOKIE_LIFE = Duration.ofDays(7);

    private final AdminToken token;

    public LoginController(AdminToken token) {
        this.token = token;
    }

    record Credentials(@Nullable String token) {

        @Override
        public String toString() {
            return "Credentials[]";
        }
    }

    /** The page signs in with this call, because proxies write a request's URL into their logs. */
    @PostMapping(path = "/login", consumes = MediaType.APPLICATION_JSON_VALUE)
    ResponseEntity<Void> login(@RequestBody Credentials shown, ServerHttpRequest request) {
        PageLogin login = loginWith(Objects.requireNonNullElse(shown.token(), ""));
        return ResponseEntity.noContent()
                .header("Set-Cookie", cookie(login, request))
                .header(PageLogin.KEY_HEADER, login.key())
                .build();
    }

    /** Removes the cookie. Other sites cannot call this, because a browser asks before it sends their DELETE. */
    @DeleteMapping("/login")
    ResponseEntity<Void> logout(ServerHttpRequest request) {
        ResponseCookie expired = ResponseCookie.from(PageLogin.cookieName(request), "")
                .httpOnly(true)
                .sameSite("Strict")
                .maxAge(Duration.ZERO)
                .build();
        return ResponseEntity.noContent()
                .header("Set-Cookie", expired.toString())
                .build();
    }

    /** Serves the address that {@code mesh page} prints for a node on the same machine. If it is outdated, the page explains that to a browser. */
    @GetMapping("/login")
    ResponseEntity<Void> loginByLink(
            @RequestParam(name = "token", defaultValue = "") String shown, ServerHttpRequest request) {
        if (!token.mayRead(shown.strip()) && request.getHeaders().getAccept().contains(MediaType.TEXT_HTML)) {
            return ResponseEntity.status(HttpStatus.SEE_OTHER)
                    .location(URI.create("./#refused"))
                    .build();
        }
        PageLogin login = loginWith(shown);
        // A fragment would replace the one with which the user has chosen a view.
        return ResponseEntity.status(HttpStatus.SEE_OTHER)
                .header("Set-Cookie", cookie(login, request))
                .location(URI.create("./?" + PageLogin.KEY_PARAMETER + "=" + login.key()))
                .build();
    }

    private PageLogin loginWith(String shown) {
        String plain = shown.strip();
        if (!token.mayRead(plain)) {
            throw new CallFailure(
                    CallFailure.Kind.UNAUTHENTICATED,
                    ErrorCodes.TOKEN_MISSING_OR_WRONG,
                    "That is not this node's admin token. Run mesh page to get an address that signs you in.");
        }
        return PageLogin.of(plain);
    }

    private static String cookie(PageLogin login, ServerHttpRequest request) {
        // The cookie has no path, because a proxy may serve the page below any path.
        return ResponseCookie.from(PageLogin.cookieName(request), login.cookie())
                .httpOnly(true)
                .sameSite("Strict")
                .secure("https".equals(request.getHeaders().getFirst("X-Forwarded-Proto")))
                .maxAge(COOKIE_LIFE)
                .build()
                .toString();
    }
}
