package org.nonos.mesh.ctl.job;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.ctl.publish.ShareSource;

/**
 * What a user has allowed a watch to do, and the decision what it may share in each round. A watch reads only its own paths. What
 * the node remembers for the name can add exclusions or end the watch, but cannot move it.
 *
 * @param zoneId the watch ends with this zone, so that it never makes a new link
 * @param source it has no paths if release 0.3.0 stored the job; see {@link #upgraded}
 * @param direct whether to skip the relays; null leaves that to the node
 */
public record Watch(
        String name,
        String zoneId,
        SourceJson source,
        boolean includeSecrets,
        @Nullable Boolean direct) {

    private static final String KIND = "watch";
    private static final String ZONE_ID = "--zone-id=";
    private static final String INCLUDE_SECRETS = "--include-secrets";
    private static final String DIRECT = "--direct";
    private static final String NO_DIRECT = "--no-direct";

    /** A round says whether the watch shares its files next, or ends. */
    public sealed interface Round {
        record Share(ShareSource source, boolean includeSecrets) implements Round {}

        /** A kept job stores the reason with {@link Job#end}, and does not run again. */
        record End(String reason) implements Round {}
    }

    /** Returns the id of the job that watches for this name. */
    public static String jobId(String name) {
        return Job.idOf(KIND, name);
    }

    public static Watch of(Job job) {
        List<String> arguments = job.arguments();
        String zoneId = arguments.stream()
                .filter(it -> it.startsWith(ZONE_ID))
                .map(it -> it.substring(ZONE_ID.length()))
                .findFirst()
                .orElse("");
        Boolean direct = null;
        if (arguments.contains(DIRECT) || arguments.contains(NO_DIRECT)) {
            direct = arguments.contains(DIRECT);
        }
        return new Watch(job.subject(), zoneId, job.source(), arguments.contains(INCLUDE_SECRETS), direct);
    }

    public Job toJob() {
        List<String> arguments = new ArrayList<>(List.of("share", "--watch", "--as=" + name, ZONE_ID + zoneId));
        if (direct != null) {
            arguments.add(direct ? DIRECT : NO_DIRECT);
        }
        if (includeSecrets) {
            arguments.add(INCLUDE_SECRETS);
        }
        return new Job(KIND, name, arguments, "", source, "");
    }

    /**
     * Gives a job of release 0.3.0 the source that its name remembers, which the caller must store. A job that includes secrets gets
     * none, and so ends: nothing shows for which folder its user allowed that.
     */
    public Watch upgraded(SourceJson remembered) {
        return source.paths().isEmpty() && !includeSecrets ? new Watch(name, zoneId, remembered, false, direct) : this;
    }

    /**
     * @param withdrawn whether the zone with {@link #zoneId} is withdrawn or gone
     * @param remembered what the node remembers for the name now
     */
    public Round next(boolean withdrawn, SourceJson remembered) {
        if (withdrawn) {
            return end("the link of " + name + " was withdrawn");
        }
        if (remembered.paths().isEmpty()) {
            return end(name + " has been replaced by an upload that names no folder, as from the page or REST");
        }
        if (source.paths().isEmpty()) {
            return end("release 0.3.0 did not store which folder the watch of " + name + " may read");
        }
        if (!remembered.paths().equals(source.paths())) {
            return end(name + " has been shared from another source");
        }
        // The last pattern that matches decides, so those that the name has gained come last.
        List<String> excludes = Stream.concat(
                        source.excludes().stream()
                                .filter(it -> !remembered.excludes().contains(it)),
                        remembered.excludes().stream())
                .toList();
        List<Path> paths = source.paths().stream().map(Path::of).toList();
        return new Round.Share(
                new ShareSource(paths, excludes, source.noTimes() || remembered.noTimes()), includeSecrets);
    }

    private Round end(String cause) {
        return new Round.End(cause + ", so the watch has ended; mesh share PATH --as " + name + " --watch"
                + (includeSecrets ? " " + INCLUDE_SECRETS : "") + " starts a new one, and --keep keeps it");
    }

    @Override
    public String toString() {
        return "Watch[]";
    }
}
