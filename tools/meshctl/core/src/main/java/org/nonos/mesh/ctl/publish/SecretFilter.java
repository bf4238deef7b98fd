package org.nonos.mesh.ctl.publish;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.zone.selection.AmbiguousFiles;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;

/** Lets files pass that look secret, if the user has included them or if their content shows that they are public. */
final class SecretFilter {
    private static final int MAX_LISTED = 50;

    /** No release needs logs or a desktop's own files, so these are left out without a question if Git ignores them. */
    private static final Pattern LITTER =
            Pattern.compile("(?s)(.*/)?([^/]*\\.log([.-][^/]*)?|logs?/|\\.DS_Store|Thumbs\\.db)");

    private final boolean includeAll;
    private final SelectionRules includes;
    private final Map<Path, FileVersion> judged = new HashMap<>();

    SecretFilter(PackingRules rules) {
        this.includeAll = rules.includeSecrets();
        try {
            this.includes = SelectionRules.of(rules.includes(), true);
        } catch (PatternException e) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    PeerText.plain(String.valueOf(e.getMessage()).replace("--exclude", "--include")));
        }
    }

    /** The last pattern that matches the path decides, or else the last that matches the nearest folder above it. */
    boolean isIncluded(String name, boolean folder) {
        for (int end = name.length(); end > 0 && !includeAll; end = name.lastIndexOf('/', end - 1)) {
            List<String> matching = includes.matchingOptions(name.substring(0, end), folder || end < name.length());
            if (!matching.isEmpty()) {
                return !matching.getLast().startsWith("!");
            }
        }
        return includeAll;
    }

    /**
     * Returns whether a file has an ambiguous name and public content. A file that cannot be read stays secret.
     *
     * @param named is the path whose name looks secret, which may be that of a link to the file
     */
    boolean isPublic(Path named, Path file) {
        String location = SystemPaths.text(named);
        if (!AmbiguousFiles.isAmbiguous(location) || !Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            return false;
        }
        try {
            FileVersion version = versionOf(file);
            judged.put(file, version);
            try (InputStream in = Files.newInputStream(file)) {
                return AmbiguousFiles.isPublic(location, in.readNBytes(AmbiguousFiles.MAX_BYTES + 1));
            }
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns the version that was judged, if there is one, so that any later change to the file is noticed. */
    FileVersion versionOf(Path file) throws IOException {
        FileVersion version = judged.get(file);
        return version != null ? version : FileVersion.of(file);
    }

    private static String cause(@Nullable Omission why) {
        if (why == Omission.GIT_IGNORED) {
            return " (Git ignores it)";
        }
        return why == Omission.OWNER_ONLY ? " (only its owner can read it)" : "";
    }

    static void refuseOmissions(SortedMap<String, Omission> omitted) {
        List<String> names = omitted.keySet().stream()
                .filter(it -> omitted.getOrDefault(it, Omission.GIT).isPrecaution())
                .filter(it -> omitted.get(it) != Omission.GIT_IGNORED
                        || !LITTER.matcher(it).matches())
                .toList();
        if (!names.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "the release would lack these files, which may be secret, so nothing was published; leave each"
                            + " out with --exclude PATTERN or .meshignore, or publish it with --include PATTERN:"
                            + names.stream()
                                    .limit(MAX_LISTED)
                                    .map(it -> "\n  " + PeerText.plain(it) + cause(omitted.get(it)))
                                    .collect(Collectors.joining())
                            + (names.size() > MAX_LISTED ? "\n  and " + (names.size() - MAX_LISTED) + " more" : ""));
        }
    }
}
