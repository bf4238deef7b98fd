package org.nonos.mesh.apps.hosting.service.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.web.util.UriUtils;

/** A folder as pages of links. */
final class Listing {

    static final int MAX_ROWS = 500;

    /** A hostile index has names of 4 kB. */
    private static final int MAX_CHARS = 128 * 1024;

    private Listing() {}

    /** False if the site shows no listings. */
    static boolean send(Exchange exchange, Site site, String folder) throws IOException {
        String after = new QueryStringDecoder(exchange.target())
                .parameters()
                .getOrDefault("after", List.of(""))
                .getFirst();
        Optional<List<Site.Entry>> entries = site.list(folder, after, MAX_ROWS + 1);
        if (entries.isPresent()) {
            String up = folder.isEmpty() ? "" : "<p><a href=\"../\">↑ Parent folder</a></p>\n";
            NodePage.send(
                    exchange,
                    HttpStatus.OK,
                    folder.isEmpty() ? "Shared files" : visible(folder),
                    up + (entries.get().isEmpty() ? "<p>There are no files here.</p>" : table(entries.get())));
        }
        return entries.isPresent();
    }

    private static String table(List<Site.Entry> entries) {
        StringBuilder html = new StringBuilder("<table>\n<tr><th>Name<th>Size\n");
        int rows = 0;
        while (rows < Math.min(entries.size(), MAX_ROWS) && html.length() < MAX_CHARS) {
            html.append(row(entries.get(rows++)));
        }
        html.append("</table>");
        if (rows < entries.size()) {
            html.append("<p><a class=\"button\" href=\"?after=%s\">More</a></p>"
                    .formatted(UriUtils.encode(entries.get(rows - 1).name(), UTF_8)));
        }
        return html.toString();
    }

    private static String row(Site.Entry entry) {
        String slash = entry.folder() ? "/" : "";
        return "<tr><td><a href=\"%s\">%s</a><td>%s\n"
                .formatted(
                        UriUtils.encode(entry.name(), UTF_8) + slash,
                        NodePage.escape(visible(entry.name())) + slash,
                        entry.folder() ? "" : size(entry.bytes()));
    }

    private static String size(long bytes) {
        int unit = (Long.toString(bytes).length() - 1) / 3;
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %cB", bytes / Math.pow(1_000, unit), "kMGTPE".charAt(unit - 1));
    }

    /** A character that reverses the text's direction could disguise a file's type. */
    private static String visible(String name) {
        return name.replaceAll("[\\p{Cc}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]", "?");
    }
}
