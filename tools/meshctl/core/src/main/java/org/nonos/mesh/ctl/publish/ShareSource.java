package org.nonos.mesh.ctl.publish;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;

/**
 * What a share reads: what was typed, completed by what its zone remembers.
 *
 * @param excludes the remembered ones first
 */
public record ShareSource(List<Path> paths, List<String> excludes, boolean noTimes) {
    /** @param reset forget the remembered exclusions */
    public ShareSource after(SourceJson remembered, boolean reset) {
        List<Path> earlier = remembered.paths().stream().map(Path::of).toList();
        if (paths.isEmpty() && earlier.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "no source is remembered for that name, which may have been shared last from the page or REST; give a PATH");
        }
        List<String> kept = reset
                ? List.of()
                : remembered.excludes().stream()
                        .filter(it -> !excludes.contains(it))
                        .toList();
        ShareSource merged = new ShareSource(
                paths.isEmpty() ? earlier : paths,
                Stream.concat(kept.stream(), excludes.stream()).toList(),
                noTimes || (!reset && remembered.noTimes()));
        if (!kept.isEmpty() && merged.moves(earlier, kept)) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "this zone leaves out " + PeerText.plain(String.join(", ", kept)) + " within "
                            + PeerText.plain(String.join(", ", remembered.paths()))
                            + ", which would not hold for these paths; give --reset-excludes, and --exclude for what must still stay out");
        }
        List<String> anchored = kept.stream().filter(ShareSource::isAnchored).toList();
        if (earlier.isEmpty() && !merged.real().isEmpty() && !anchored.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "this zone leaves out " + PeerText.plain(String.join(", ", anchored))
                            + ", but the node no longer knows within which folder; repeat each pattern with --exclude if it is right for these paths, or give --reset-excludes");
        }
        return merged;
    }

    /** Such a pattern is relative to the shared folder, so it means other files within another folder. */
    private static boolean isAnchored(String pattern) {
        return pattern.matches(".*/.+");
    }

    /** Whether the same files get other names in the zone, so that a pattern may no longer match them. */
    private boolean moves(List<Path> earlier, List<String> patterns) {
        List<Path> now = real();
        boolean anchored = patterns.stream().anyMatch(ShareSource::isAnchored);
        boolean regrouped = (now.size() == 1) != (earlier.size() == 1);
        return now.stream()
                .anyMatch(path -> earlier.stream()
                        .anyMatch(old -> path.equals(old)
                                ? regrouped && (anchored || now.size() == 1)
                                : path.startsWith(old) || (anchored && old.startsWith(path))));
    }

    private List<Path> real() {
        return paths.stream()
                .filter(it -> !Source.isDescriptor(it))
                .map(it -> it.toAbsolutePath().normalize())
                .toList();
    }

    public boolean isSingleFile() {
        return paths.size() == 1 && !Files.isDirectory(paths.getFirst());
    }

    /** Standard input is not remembered. */
    public SourceJson toJson() {
        return new SourceJson(real().stream().map(Path::toString).toList(), excludes, noTimes);
    }
}
