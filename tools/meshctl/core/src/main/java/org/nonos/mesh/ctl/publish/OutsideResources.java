package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URL;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.SavedText;

/** Finds the scripts, styles, fonts and media that a site loads from the internet, which its content policy will block. */
final class OutsideResources {

    /** Pages share their templates, so those nearest to the top show what a large site loads. */
    private static final long MAX_BYTES_OF_A_KIND = 4 << 20;

    private static final int MAX_FILE_BYTES = 512 << 10;
    private static final int MAX_LISTED = 10;
    private static final String URL = "(?:https?:)?//([\\w.-]+\\.[\\w-]+)";
    private static final Pattern ATTRIBUTE = Pattern.compile("(?i)(?:^|,\\s)\\s*+" + URL);
    private static final Pattern STYLE = Pattern.compile("(?i)(?:url\\(|@import)\\s*+[\"']?" + URL);
    private static final Pattern SCRIPT = Pattern.compile("\\b(?:from|import)\\s*+\\(?[\"']" + URL);
    private static final Pattern IMPORT_MAP = Pattern.compile(":\\s*+\"" + URL);

    /** Each host, with the first file that names it. */
    private final Map<String, String> hosts = new LinkedHashMap<>();

    private OutsideResources() {}

    static void warn(ScannedFolder folder, PrintStream out) throws IOException {
        OutsideResources found = new OutsideResources();
        if (found.search(folder, "html?", OutsideResources::inPage)) {
            found.search(folder, "css", OutsideResources::inStyle);
            found.search(folder, "m?js", text -> hostsIn(SCRIPT, text));
        }
        if (!found.hosts.isEmpty()) {
            out.println(
                    "warning: scripts, styles, fonts and media from outside the mesh will be blocked, since they would reveal visitors; put copies into the folder:");
            found.hosts.entrySet().stream()
                    .limit(MAX_LISTED)
                    .forEach(it -> out.println("  " + it.getKey() + " in " + PeerText.plain(it.getValue())));
        }
        if (found.hosts.size() > MAX_LISTED) {
            out.println("  and " + Plurals.count(found.hosts.size() - MAX_LISTED, "more host"));
        }
    }

    /** Whether there are such files. */
    private boolean search(ScannedFolder folder, String extension, Function<String, Stream<String>> hostsOf)
            throws IOException {
        Predicate<String> ofKind = Pattern.compile("(?i)\\." + extension + "$").asPredicate();
        List<Map.Entry<String, ScannedFile>> files = folder.files().entrySet().stream()
                .filter(it -> ofKind.test(it.getKey()))
                .sorted(Comparator.comparingInt(
                        it -> it.getValue().version().path().getNameCount() * 2
                                - (it.getKey().endsWith("index.html") ? 1 : 0)))
                .toList();
        long leftBytes = MAX_BYTES_OF_A_KIND;
        for (int i = 0; i < files.size() && leftBytes > 0; i++) {
            String name = files.get(i).getKey();
            try (InputStream in = files.get(i).getValue().version().open()) {
                byte[] start = in.readNBytes(MAX_FILE_BYTES);
                leftBytes -= Math.max(start.length, 1_024);
                hostsOf.apply(SavedText.forSearch(start))
                        .filter(host -> !host.endsWith(".mesh"))
                        .forEach(host -> hosts.putIfAbsent(host, name));
            }
        }
        return !files.isEmpty();
    }

    private static Stream<String> inPage(String html) {
        return Jsoup.parse(html).stream()
                .flatMap(element -> Stream.concat(inElement(element), inStyle(element.attr("style"))));
    }

    private static Stream<String> inElement(Element element) {
        return switch (element.normalName()) {
            case "style" -> inStyle(element.data());
            case "script" ->
                Stream.concat(
                        inAttributes(element, "src"),
                        hostsIn(element.attr("type").equals("importmap") ? IMPORT_MAP : SCRIPT, element.data()));
            case "link" ->
                element.attr("rel").matches("(?is).*(stylesheet|icon|preload|manifest).*")
                        ? inAttributes(element, "href")
                        : Stream.empty();
            case "img", "source", "video", "audio", "track", "iframe", "embed", "object" ->
                inAttributes(element, "src", "srcset", "poster", "data");
            default -> Stream.empty();
        };
    }

    private static Stream<String> inAttributes(Element element, String... names) {
        return Stream.of(names).flatMap(name -> hostsIn(ATTRIBUTE, element.attr(name)));
    }

    private static Stream<String> inStyle(String css) {
        return css.isEmpty()
                ? Stream.empty()
                : hostsIn(STYLE, css.replaceAll("(?s)/\\*.*?(\\*/|$)|@namespace[^;]*", ""));
    }

    private static Stream<String> hostsIn(Pattern reference, String text) {
        return reference.matcher(text).results().map(it -> it.group(1).toLowerCase(Locale.ROOT));
    }
}
