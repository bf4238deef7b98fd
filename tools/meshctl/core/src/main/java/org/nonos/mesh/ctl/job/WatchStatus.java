package org.nonos.mesh.ctl.job;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.publish.SkippedEntries;
import org.nonos.mesh.install.Databases;

/** Tells the terminal and the node what a watch is not sharing. A warning is printed once for as long as it applies. */
public final class WatchStatus {
    private static final int MAX_BUSY_LISTED = 3;
    private static final String POLLING =
            "not all folders can be watched, so they are checked once a minute; exclude large folders, or on Linux raise fs.inotify.max_user_watches";

    private final String name;
    private final JobReport report;
    private List<String> ofRound;
    private List<String> ofEvents = List.of();
    private List<String> printed;

    /** @param printed the warnings that the first share has printed already */
    public WatchStatus(String name, JobReport report, List<String> printed) {
        this.name = name;
        this.report = report;
        this.printed = printed;
        this.ofRound = printed;
    }

    /** @param skipped sentences about the entries that the version lacks */
    public void shared(String version, List<String> skipped) {
        ofRound = skipped;
        report.succeeded(version, announce());
    }

    public void failed(String problem) {
        ofRound = List.of(name + " is not up to date, and the watch will try again later: " + problem);
        report.failed(announce());
    }

    /** A file that never settles causes no round, so it is reported between rounds. */
    public void observe(List<String> busy, boolean polling) {
        List<String> now = Stream.concat(
                        busy.stream()
                                .map(Databases::mainFile)
                                .distinct()
                                .limit(MAX_BUSY_LISTED)
                                .map(SkippedEntries::describeBusy),
                        polling ? Stream.of(POLLING) : Stream.empty())
                .toList();
        if (!now.equals(ofEvents)) {
            ofEvents = now;
            report.failed(announce());
        }
    }

    /** Prints the new warnings, and returns all that apply as one text. */
    private String announce() {
        List<String> all =
                Stream.concat(ofRound.stream(), ofEvents.stream()).distinct().toList();
        all.stream().filter(it -> !printed.contains(it)).forEach(it -> System.err.println("warning: " + it));
        printed = all;
        return all.stream().map(it -> it.replaceFirst("\\.$", "")).collect(Collectors.joining(". "));
    }
}
