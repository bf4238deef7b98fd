package org.nonos.mesh.gateway.service.realm;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.gateway.service.health.DoctorCheck;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.identity.NodeId;

/** Tells the rest of the gateway about the realm keys. On an open node it has no thread, and only explains a closed mesh's refusals. */
public final class RealmService implements FindingSource, DoctorCheck, AutoCloseable {

    /** Circuits through a removed member break just as the change ends. */
    private static final long SETTLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Links links;
    private final Optional<KeyFileWatch> watch;
    private final RosterService roster;
    private volatile RealmView latest = RealmView.OPEN;
    private volatile long settledAtNanos = System.nanoTime();

    RealmService(Links links, Optional<KeyFileWatch> watch, RosterService roster) {
        this.links = links;
        this.watch = watch;
        this.roster = roster;
    }

    public boolean isClosed() {
        return links.gate().isClosed();
    }

    /** Returns whether a change of key is under way, so that a relay may be removed at any moment. */
    public boolean isChanging() {
        return System.nanoTime() - settledAtNanos < 0;
    }

    /** May wait while the roster is written to disk. */
    public RealmView view() {
        return watch.map(it -> roster.view(it.problem())).orElse(RealmView.OPEN);
    }

    /** Returns whether that node is known to hold one of this node's keys. */
    public boolean isMember(NodeId node) {
        return roster.isMember(node);
    }

    /** Keeps a view for the findings, which must not wait. */
    RealmView takeView() {
        latest = view();
        if (latest.isChanging()) {
            settledAtNanos = System.nanoTime() + SETTLE_NANOS;
        }
        return latest;
    }

    /** A node with links is in its mesh, so a stranger's visit raises no finding there. */
    @Override
    public void refresh(Findings findings) {
        RealmFindings.refresh(
                findings,
                latest,
                links.gate().recentMismatch().filter(_ -> links.all().isEmpty()));
    }

    @Override
    public Optional<CheckJson> run() {
        return isClosed()
                ? Optional.of(new CheckJson(
                        "realm",
                        "The mesh is closed. This node accepts the keys with these fingerprints: "
                                + links.gate().keys() + ".",
                        ""))
                : Optional.empty();
    }

    @Override
    public void close() {
        watch.ifPresent(KeyFileWatch::close);
        roster.close();
    }
}
