package org.nonos.mesh.apps.releases.follow;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneId;

/** Acts on a node's sites, seeds and folders alike. */
public record AllFollows(FollowTable table, FolderTable folders) {

    private Stream<FollowLoops<? extends LabelFollow>> loops() {
        return Stream.concat(table.loops(), folders.loops());
    }

    Stream<FollowLoops<? extends LabelFollow>> running() {
        return loops().filter(it -> !it.follow().driver.isClosed()
                && (it.follow() instanceof FolderFollow folder ? folder.listed : !table.isDormant()));
    }

    /**
     * Has each running follow of this name read its label now, and try a failed version again. A folder's command then does what it does after
     * any lookup.
     *
     * @return whether there was such a follow
     * @throws ZoneFailure if the label cannot be read
     */
    public boolean check(String name) {
        List<FollowLoops<? extends LabelFollow>> named =
                running().filter(it -> nameOf(it.follow()).equals(name)).toList();
        Optional<ZoneFailure> failure = Optional.empty();
        for (FollowLoops<? extends LabelFollow> loops : named) {
            failure = attemptCheck(loops).map(Optional::of).orElse(failure);
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return !named.isEmpty();
    }

    static void check(FollowLoops<?> loops) {
        try {
            loops.follow().watch(false);
        } finally {
            retry(loops);
        }
    }

    static void retry(FollowLoops<?> loops) {
        loops.follow().driver().report(new RolloutInput.Retry());
        loops.wake();
    }

    private static Optional<ZoneFailure> attemptCheck(FollowLoops<?> loops) {
        try {
            check(loops);
            return Optional.empty();
        } catch (ZoneFailure e) {
            return Optional.of(e);
        }
    }

    private static String nameOf(LabelFollow follow) {
        return follow instanceof FolderFollow folder
                ? folder.subject.name().map(LabelName::text).orElse(follow.id)
                : follow.id;
    }

    /** Has the zone's follows check in the background, and returns the names of those that follow this label. Their statuses show any failure. */
    public List<String> checkSoon(ZoneId zone, Label label) {
        List<FollowLoops<? extends LabelFollow>> concerned =
                running().filter(it -> reads(it.follow(), zone)).toList();
        concerned.forEach(it -> table.parts().context().executor().execute(() -> attemptCheck(it)));
        return concerned.stream()
                .filter(it -> it.follow().spec.name().label().equals(label))
                .map(it -> nameOf(it.follow()))
                .sorted()
                .toList();
    }

    /**
     * Returns whether offering the zone's releases would give a hidden follow away. The members of a closed mesh know each other, so there only
     * a hidden site counts.
     */
    public boolean hides(ZoneId zone, boolean closed) {
        List<LabelFollow> follows = loops().<LabelFollow>map(FollowLoops::follow)
                .filter(it -> reads(it, zone))
                .toList();
        return follows.stream().noneMatch(it -> it.spec.terms().listed())
                && follows.stream().anyMatch(it -> !closed || it.servesSite());
    }

    /** Returns the addresses of the followed zones, without asking another node. */
    public Stream<ZoneAddress> addresses() {
        return loops().flatMap(it -> addressesOf(it.follow()));
    }

    private static boolean reads(LabelFollow follow, ZoneId zone) {
        return addressesOf(follow).anyMatch(it -> it.id().equals(zone));
    }

    /** A folder's name may lead through several zones, of which the first and the last are known. */
    private static Stream<ZoneAddress> addressesOf(LabelFollow follow) {
        Stream<ZoneAddress> last = follow.signals().map(ZoneSignals::address).stream();
        try {
            return Stream.concat(follow.parts.labels().address(follow.spec).stream(), last);
        } catch (ZoneFailure _) {
            return last;
        }
    }
}
