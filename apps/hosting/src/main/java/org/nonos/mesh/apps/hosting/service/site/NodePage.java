package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import org.nonos.mesh.admin.ErrorCodes;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.util.HtmlUtils;

/** The pages that the node writes itself: failures, questions and listings. They have no script, and load nothing. */
public final class NodePage {

    private static final String POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'self'";

    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <link rel="icon" href="data:,">
            <style>
            :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; }
            main { max-width: 44rem; margin: 8vh auto; padding: 0 1rem; overflow-wrap: anywhere; }
            h1 { font-size: 1.5rem; }
            a { color: light-dark(#0b57b7, #8ab8ff); text-decoration: none; }
            a:hover { text-decoration: underline; }
            .button { display: inline-block; padding: .5rem 1.25rem; border-radius: .5rem; background: #0b57b7; color: #fff; }
            table { width: 100%; border-collapse: collapse; }
            th, td { padding: .4rem 0; border-bottom: 1px solid #8884; text-align: left; }
            tr > :last-child { padding-left: 1rem; text-align: right; white-space: nowrap; }
            footer { margin-top: 3rem; font-size: .85rem; color: light-dark(#595959, #aaa); }
            </style>
            """;

    private NodePage() {}

    /** Asks before the browser goes on to {@code url}. Programs get the sentence alone. */
    public static void sendQuestion(
            Exchange exchange, HttpStatus status, String title, String sentence, String answer, String url)
            throws IOException {
        sendMessage(
                exchange,
                status,
                title,
                sentence,
                "<p><a class=\"button\" href=\"" + escape(url) + "\">" + escape(answer) + "</a></p>");
    }

    static void sendFailure(Exchange exchange, HttpStatus status, String code, String sentence) throws IOException {
        String title = switch (code) {
            case ErrorCodes.UNKNOWN_NAME -> "Unknown name";
            case ErrorCodes.BAD_LINK, ErrorCodes.BAD_ID -> "This address is mistyped";
            case ErrorCodes.LINK_EXPIRED -> "This link has expired";
            case ErrorCodes.LINK_WITHDRAWN -> "This link was withdrawn";
            case ErrorCodes.LINK_UNREACHABLE, ErrorCodes.LINK_OUTDATED -> "This site cannot be reached now";
            default -> status.getReasonPhrase();
        };
        sendMessage(exchange, status, title, sentence, "");
    }

    private static void sendMessage(
            Exchange exchange, HttpStatus status, String title, String sentence, String moreHtml) throws IOException {
        if (exchange.header(HttpHeaders.ACCEPT).contains("text/html")) {
            send(exchange, status, title, "<p>" + escape(sentence) + "</p>" + moreHtml);
        } else {
            exchange.sendText(status, "text/plain", sentence + "\n");
        }
    }

    static void send(Exchange exchange, HttpStatus status, String title, String html) throws IOException {
        exchange.response().header(SitePolicy.CONTENT_POLICY, POLICY);
        exchange.sendText(status, "text/html", HEAD + """
                <title>%1$s</title>
                <main>
                <h1>%1$s</h1>
                %2$s
                <footer>Sovereign Mesh</footer>
                </main>
                """.formatted(escape(title), html));
    }

    static String escape(String text) {
        return HtmlUtils.htmlEscape(text, UTF_8.name());
    }
}
