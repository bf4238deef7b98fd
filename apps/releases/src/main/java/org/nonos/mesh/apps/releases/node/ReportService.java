package org.nonos.mesh.apps.releases.node;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.apps.releases.report.AcceptedNodes;
import org.nonos.mesh.apps.releases.report.ReportReader;
import org.nonos.mesh.apps.releases.report.ReportSender;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.releases.report.RolloutSummary;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.node.ZoneStorage;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;

/** Sends the reports of commands, and tells users how a rollout stands. The calls block, and fail with a {@link ZoneFailure}. */
public record ReportService(NodeRoles roles, ReportSender sender, ReportReader reader) {

    /** One thread must then call the sender's {@code tick} about every second. */
    public static ReportService open(
            ZoneContext context, ZoneNetwork network, NodeRoles roles, ZoneStorage storage, boolean metered) {
        return new ReportService(
                roles,
                new ReportSender(
                        context, network, storage.keys(), roles.resolver()::stored, metered, storage.installation()),
                new ReportReader(context, network, storage.keys()));
    }

    /** Reads {@code LABEL.ZONE}, where the zone is a name or an address. It asks no other node. */
    public ReportedLabel labelOf(String typed) {
        if (roles.resolver().start(typed) instanceof Resolution.Pending(ZoneLink zone, List<Label> labels)
                && labels.size() == 1) {
            roles.denied().requireAllowed(zone.address().id().hash());
            return new ReportedLabel(zone, labels.getFirst());
        }
        throw new ZoneFailure(
                ZoneFailure.Reason.BAD_LINK,
                "Reports are about one label of a zone; write LABEL.ZONE, as in stable.shop.");
    }

    /** Returns once another node has the report. {@link ReportSender#submit} explains the parameters. */
    public void send(String follow, ReportedLabel target, FollowerReport report, OptionalLong nextInMillis) {
        Optional<String> problem = sender.submit(follow, target, ReportSender.Manner.USUAL, report, nextInMillis);
        if (problem.isPresent()) {
            throw new ZoneFailure(ZoneFailure.Reason.UNREACHABLE, problem.get());
        }
    }

    /**
     * Returns whether this node is one of the label's stores, and holds only reports of servers that are current. A server sends each change
     * to all stores, so its failure would show here. The call asks no other node, and gives up on more than one page of reports.
     */
    boolean storesOnlyGoodNews(ReportedLabel target) {
        return roles.reportStore().get(new ZoneRequest.GetReports(target.key().topic(), 0))
                        instanceof ZoneReply.Reports page
                && !page.reports().isEmpty()
                && page.reports().size() < ZoneReply.Reports.PAGE_SIZE
                && page.reports().stream()
                        .filter(it -> !it.header().hasLeft())
                        .flatMap(it -> target.key().open(it).stream())
                        .allMatch(it -> it.report().state() == FollowerReport.State.CURRENT);
    }

    public void signOff(String follow) {
        sender.retire(follow::equals);
    }

    /** Waits for up to two seconds until {@link #status} would show a new report. */
    public void awaitNews(ReportedLabel target) {
        reader.awaitNews(target);
    }

    public RolloutSummary status(ReportedLabel target) {
        ZoneHead head = ownZone(target).map(OwnedZone::head).orElseGet(() -> lookUp(target.link()));
        ZoneContent content = ZoneFailure.require(head.open(target.link().address()), ZoneFailure.Reason.MALFORMED);
        if (!(content.labels().get(target.label())
                instanceof LabelTarget.Capsule(Bytes32 capsule, Optional<NodeId> source))) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNKNOWN_NAME, RolloutFailure.noCapsule().sentence());
        }
        return reader.read(
                target,
                head.mirrors(),
                new RolloutSummary.Wanted(capsule, head.version(), Companion.in(content, target.label())),
                source.isPresent());
    }

    /** Returns whether every holder of the link counts, by what this node has last seen of the label. */
    public boolean countsAnybody(ReportedLabel target) {
        Optional<ZoneHead> head = ownZone(target)
                .map(OwnedZone::head)
                .or(() -> roles.resolver().stored(target.link().address().id().hash()));
        LabelTarget value = head.flatMap(it -> it.open(target.link().address()).asOptional())
                .map(it -> it.labels().get(target.label()))
                .orElse(null);
        return reader.accepted()
                .countsAnybody(
                        target,
                        !(value instanceof LabelTarget.Capsule capsule)
                                || capsule.privateSource().isPresent());
    }

    /** Returns which nodes' copies count before a label moves. Any passer-by can copy a public capsule, so then only the listed nodes do. */
    public Predicate<NodeId> keepersOf(ReportedLabel target, boolean isPrivate) {
        AcceptedNodes accepted = reader.accepted();
        return accepted.isExposed(isPrivate) ? accepted.of(target)::contains : _ -> true;
    }

    /**
     * Changes the list of the nodes whose reports count, and returns it.
     *
     * @param added holds addresses of nodes, or what {@link RolloutSummary.Server#isCalled} accepts for a server that has reported
     */
    public List<NodeId> accept(ReportedLabel target, List<String> added, List<String> removed) {
        AcceptedNodes accepted = reader.accepted();
        List<NodeId> before = Stream.concat(accepted.of(target).stream(), accepted.adopted(target).stream())
                .toList();
        if (added.isEmpty() && removed.isEmpty()) {
            return before;
        }
        boolean needsStatus = Stream.concat(added.stream(), removed.stream())
                .anyMatch(it -> addressed(it, before).isEmpty());
        List<RolloutSummary.Server> all = needsStatus ? everybody(status(target)) : List.of();
        Function<List<String>, List<NodeId>> nodes = names -> names.stream()
                .map(it -> addressed(it, before).orElseGet(() -> nodeNamed(all, it)))
                .toList();
        return accepted.change(target, nodes.apply(added), nodes.apply(removed));
    }

    /** Ends the list of nodes, and returns it empty. */
    public List<NodeId> acceptAnybody(ReportedLabel target) {
        reader.accepted().clear(target);
        return List.of();
    }

    private static Optional<NodeId> addressed(String typed, List<NodeId> accepted) {
        return OnionAddress.parse(typed)
                .asOptional()
                .map(OnionAddress::nodeId)
                .or(() -> accepted.stream()
                        .filter(it -> it.shortName().equals(typed))
                        .findFirst());
    }

    /** A stranger can report under any name, so a name must belong to one node. */
    private static NodeId nodeNamed(List<RolloutSummary.Server> all, String name) {
        return named(
                        List.copyOf(all.stream()
                                .filter(it -> it.isCalled(name))
                                .collect(Collectors.toMap(RolloutSummary.Server::node, it -> it, (first, _) -> first))
                                .values()),
                        name)
                .node();
    }

    private static List<RolloutSummary.Server> everybody(RolloutSummary summary) {
        return Stream.of(summary.servers(), summary.gone(), summary.members().ignored())
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Removes retired servers from the status, and returns them.
     *
     * @param names each must stand for exactly one server
     * @param silent whether all silent servers are removed too
     */
    public List<RolloutSummary.Server> forget(ReportedLabel target, List<String> names, boolean silent) {
        List<RolloutSummary.Server> all = everybody(status(target));
        List<RolloutSummary.Server> chosen = Stream.concat(
                        names.stream().map(it -> named(all, it)),
                        all.stream().filter(it -> silent && it.standing() == RolloutSummary.Standing.SILENT))
                .distinct()
                .toList();
        reader.forget(chosen);
        ownZone(target).ifPresent(it -> reader.removeAtStores(chosen, it.published(), it.key()));
        return chosen;
    }

    private static RolloutSummary.Server named(List<RolloutSummary.Server> all, String name) {
        List<RolloutSummary.Server> found =
                all.stream().filter(it -> it.isCalled(name)).toList();
        if (found.isEmpty()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NOT_FOUND,
                    "No server reports under " + (FollowerReport.isName(name) ? name : "that name or id")
                            + "; mesh rollout status lists them.");
        }
        if (found.size() > 1) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NAME_TAKEN,
                    "Several servers report under that name; give the id that mesh rollout status shows.");
        }
        return found.getFirst();
    }

    private Optional<OwnedZone> ownZone(ReportedLabel target) {
        return roles.owned().find(target.link().address().id().hash());
    }

    /** A head that nobody confirms may name an earlier capsule, whose rollout would then look complete. */
    private ZoneHead lookUp(ZoneLink link) {
        FoundZone found = roles.resolver()
                .find(link, false, ReportReader.isolationOf(link.address().id()));
        if (!found.confirmed()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNREACHABLE, RolloutFailure.unconfirmed().sentence());
        }
        return found.head();
    }
}
