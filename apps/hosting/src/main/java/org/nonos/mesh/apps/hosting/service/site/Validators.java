package org.nonos.mesh.apps.hosting.service.site;

import io.netty.handler.codec.DateFormatter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.springframework.http.ETag;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * Evaluates the preconditions of a GET or HEAD in the order of RFC 9110 §13.2.2. Spring parses and compares the tags; its own
 * evaluation ignores {@code If-Match} on a GET, and has no {@code If-Range}.
 */
record Validators(ETag tag, Optional<Instant> modified) {

    Validators {
        modified = modified.map(it -> it.truncatedTo(ChronoUnit.SECONDS));
    }

    /** 200, 304 or 412. */
    HttpStatus evaluate(Exchange exchange) {
        String ifMatch = exchange.header(HttpHeaders.IF_MATCH);
        if (ifMatch.isEmpty()
                ? compares(exchange.header(HttpHeaders.IF_UNMODIFIED_SINCE), order -> order > 0)
                : !matches(ifMatch, true)) {
            return HttpStatus.PRECONDITION_FAILED;
        }
        String ifNoneMatch = exchange.header(HttpHeaders.IF_NONE_MATCH);
        boolean current = ifNoneMatch.isEmpty()
                ? compares(exchange.header(HttpHeaders.IF_MODIFIED_SINCE), order -> order <= 0)
                : matches(ifNoneMatch, false);
        return current ? HttpStatus.NOT_MODIFIED : HttpStatus.OK;
    }

    /** §13.1.5. */
    boolean allowsRange(Exchange exchange) {
        String ifRange = exchange.header(HttpHeaders.IF_RANGE);
        return ifRange.isEmpty()
                || (ifRange.contains("\"") ? matches(ifRange, true) : compares(ifRange, order -> order == 0));
    }

    private boolean matches(String tags, boolean strong) {
        return ETag.parse(tags).stream().anyMatch(it -> it.isWildcard() || it.compare(tag, strong));
    }

    /** False if either date is missing or malformed. */
    private boolean compares(String date, IntPredicate order) {
        return Optional.of(date)
                .filter(it -> it.length() <= 64)
                .map(DateFormatter::parseHttpDate)
                .map(Date::toInstant)
                .flatMap(given -> modified.map(it -> order.test(it.compareTo(given))))
                .orElse(false);
    }
}
