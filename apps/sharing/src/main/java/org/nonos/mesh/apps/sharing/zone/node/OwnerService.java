package org.nonos.mesh.apps.sharing.zone.node;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.owner.DeliveredHeads;
import org.nonos.mesh.apps.sharing.zone.owner.Exposure;
import org.nonos.mesh.apps.sharing.zone.owner.FileSource;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerStore;
import org.nonos.mesh.apps.sharing.zone.owner.ShareAttempt;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.owner.StatusTable;
import org.nonos.mesh.apps.sharing.zone.owner.TicketTable;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneHistory;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneNotes;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneOwner;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneSource;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.apps.sharing.zone.remote.Route;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.WebAddress;

/**
 * What users do with their own zones, and with the mirrors that have invited them. A parameter {@code zone} is a name, a link or an
 * id as the user typed it. A method that changes a zone returns once its mirrors and directories have been asked.
 * Labels are changed through {@link ReleaseService}.
 */
public final class OwnerService {
    /**
     * An owned zone as its user sees it.
     *
     * @param contacts the addresses of the invited mirrors, for the link
     * @param web the address at which browsers open the link
     * @param labels what other nodes and the capsule store know of the zone's labels
     * @param heldBack says why routing lets the owner reach no other node
     */
    public record View(
            OwnedZone zone,
            ZoneStatus status,
            ZoneNotes notes,
            boolean hasRootKey,
            List<Contact> contacts,
            Optional<WebAddress> web,
            Exposure exposure,
            LabelState labels,
            Optional<String> heldBack) {}

    /**
     * How a zone's labels stand outside this node's table of zones.
     *
     * @param undelivered whether no other node is known to have the last change of the labels
     * @param lastsUntilMillis when the last head that another node has expires, or 0 if no other node has one
     * @param holders who can serve the capsule of each label that names one
     * @param isProtected whether the capsule store has confirmed that it keeps those capsules
     */
    public record LabelState(
            boolean undelivered,
            long lastsUntilMillis,
            Map<Label, LabelledCapsules.Holders> holders,
            boolean isProtected) {}

    /** @param created whether the zone did not exist before the label was set */
    public record LabelChange(View view, boolean created, String patchProblem) {}

    /**
     * @param current the version whose files the zone has now, if this node keeps them
     * @param storedBytes how much of the current version is on this node's disk
     */
    public record History(
            List<ZoneHistory.Version> versions,
            Optional<ZoneHistory.Version> current,
            long budgetBytes,
            long storedBytes) {}

    private final NodeRoles roles;
    private final TypedNames typed;
    private final OwnerStore store;
    private final ZoneOwner owner;
    private final StatusTable statuses;
    private final LabelledCapsules capsules;
    private volatile Runnable withdrawalListener = () -> {};

    public OwnerService(NodeRoles roles, LabelledCapsules capsules) {
        this.roles = roles;
        this.capsules = capsules;
        this.typed = roles.typed();
        this.store = roles.owned();
        this.owner = roles.owner();
        this.statuses = roles.ownerUpkeep().statuses();
    }

    public Set<Bytes32> zones() {
        return store.listed();
    }

    public Optional<View> find(Bytes32 zone) {
        // The status is read first: once it says that placing is over, the row has the result.
        ZoneStatus status = statuses.of(zone);
        return store.latest(zone)
                .map(it -> new View(
                        it,
                        status,
                        store.notesOf(zone),
                        store.hasRoot(zone),
                        roles.tickets().contactsFor(it),
                        roles.webLinks().of(zone),
                        roles.ownerUpkeep().exposure(zone),
                        labelState(it),
                        roles.ownerUpkeep().heldBack(zone)));
    }

    private LabelState labelState(OwnedZone zone) {
        return new LabelState(
                roles.ownerUpkeep().hasUndeliveredLabels(zone),
                roles.ownerUpkeep()
                        .delivered(zone.hash())
                        .filter(_ -> !zone.head().isWithdrawn())
                        .map(DeliveredHeads.Delivered::expiresAtMillis)
                        .orElse(0L),
                capsules.holders(zone.hash()),
                capsules.isProtected(zone.hash()));
    }

    public View show(String zone) {
        return require(hashOf(zone));
    }

    private View require(Bytes32 zone) {
        capsules.refresh(zone);
        return find(zone).orElseThrow(OwnerStore::notOwned);
    }

    /** Waits until other nodes have been told of a change, and describes the zone. */
    public View placed(Bytes32 zone) {
        roles.ownerUpkeep().awaitLabelsDelivered(zone);
        return require(zone);
    }

    private Bytes32 hashOf(String zone) {
        return typed.requireOwned(zone).hash();
    }

    public Route route(String zone) {
        return roles.ownerUpkeep().route(hashOf(zone));
    }

    public History history(String zone) {
        OwnedZone owned = typed.requireOwned(zone);
        Optional<Snapshot> files = owned.content().files();
        List<ZoneHistory.Version> versions = store.history().of(owned.hash());
        return new History(
                versions,
                versions.stream()
                        .filter(it -> files.equals(Optional.of(it.files())))
                        .findFirst(),
                store.history().budgetBytes(),
                PackChunk.BYTES
                        * owned.head().packs().stream()
                                .mapToLong(pack -> store.packs().storedChunks(owned.hash(), pack))
                                .sum());
    }

    /** Reads the name of an own zone, which may be a new one. */
    public Petname name(String name) {
        return roles.ownName(name);
    }

    /** Returns as soon as the files are on this node's disk; {@link #shared} then describes the zone. */
    public Bytes32 share(ShareRequest request, String title, FileSource files, ShareAttempt attempt)
            throws IOException {
        return owner.share(request, title, files, attempt);
    }

    /**
     * @param placed whether to wait until mirrors and directories have been asked
     * @throws ZoneFailure if the share has been cancelled meanwhile
     */
    public View shared(Bytes32 zone, ShareAttempt attempt, boolean placed) {
        if (placed) {
            statuses.awaitPlaced(zone);
        }
        Optional<View> view = find(zone);
        attempt.requireNotCancelled();
        return view.orElseThrow(OwnerStore::notOwned);
    }

    /** Waits until the mirrors have been asked to store the share, or to drop it. Returns whether that went without a warning. */
    public boolean awaitMirrors(ShareAttempt attempt) {
        attempt.zone().ifPresent(statuses::awaitPlaced);
        return attempt.zone()
                .flatMap(this::find)
                .filter(it -> !it.status().problems().isEmpty())
                .isEmpty();
    }

    public ZoneSource source(String name) {
        return store.sourceOf(name(name).text());
    }

    public void setSource(String zone, ZoneSource source) {
        store.remember(typed.requireOwned(zone).name(), source);
    }

    public View restore(String zone, String version, boolean overwrite) {
        return placed(owner.restore(typed.requireOwned(zone), version, overwrite));
    }

    public View renew(String zone, Optional<Long> lifetimeMillis) {
        return placed(owner.renew(typed.requireOwned(zone), lifetimeMillis));
    }

    /** Allows shared files and releases in one zone. */
    public View combine(String zone) {
        Bytes32 hash = typed.requireOwned(zone).hash();
        store.combined().allow(hash);
        return require(hash);
    }

    /** Sets what runs after each withdrawal. If the listener throws a {@link ZoneFailure}, the user is told of it. */
    public void afterWithdrawal(Runnable listener) {
        withdrawalListener = listener;
    }

    public View withdraw(String zone) {
        View view = placed(owner.withdraw(typed.requireOwned(zone)));
        withdrawalListener.run();
        return view;
    }

    public RootKey rootKey(String zone) {
        return store.root(hashOf(zone));
    }

    public void forgetRootKey(String zone) {
        store.forgetRoot(hashOf(zone));
    }

    /** Stores the keys that invited mirrors keep for this node, and returns a sentence for whatever could not be had. */
    public List<String> recoverKeys() {
        return owner.recovery().fetchKeys();
    }

    public View adopt(String zone) {
        return recovered(owner.recovery().adopt(typed.requireOwned(zone)));
    }

    /** @param given the root key, unless this node has it */
    public View rotate(String zone, Optional<RootKey> given, ZoneRecovery.Choice choice) {
        Optional<OwnedZone> owned = typed.owned(zone);
        RootKey root = given.orElseGet(
                () -> store.root(owned.orElseThrow(OwnerStore::notOwned).hash()));
        if (!owned.map(OwnedZone::hash)
                .equals(store.latest(root.address().id().hash()).map(OwnedZone::hash))) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NOT_OWN_ZONE,
                    "That root key belongs to another zone; mesh zone list shows their names.");
        }
        String name = owned.map(OwnedZone::name).orElseGet(() -> name(zone).text());
        return recovered(owner.recovery().rotate(root, name, choice));
    }

    /** The labels may name private releases that this node has lost, and only the zone's key finds their other holders. */
    private View recovered(Bytes32 zone) {
        store.find(zone).ifPresent(it -> roles.resolver().tell(it.address(), it.head()));
        return placed(zone);
    }

    /** Returns the address of the first mirror that would serve this node's zones to browsers. */
    public WebAddress webOffer() {
        return roles.webLinks().offered();
    }

    public View enableWeb(String zone) {
        Bytes32 hash = hashOf(zone);
        statuses.awaitPlaced(hash);
        roles.webLinks().enable(store.require(hash));
        return require(hash);
    }

    public void disableWeb(String zone) {
        roles.webLinks().disable(typed.requireOwned(zone));
    }

    public TicketTable.HeldTicket useMirror(Ticket ticket) {
        return owner.useMirror(ticket);
    }

    /** Returns the tickets with the quotas that their mirrors report. The zones of a mirror that may have deleted copies are checked. */
    public List<TicketTable.HeldTicket> mirrors() {
        return roles.tickets().refreshed(roles.ownerUpkeep()::doubt);
    }

    public void forgetMirror(NodeId mirror) {
        store.commitAll();
        roles.tickets().remove(mirror);
        roles.ownerUpkeep().statuses().forget(mirror);
    }

    /** Returns the mirrors that this node uses without relays. */
    public Set<NodeId> directMirrors() {
        return roles.tickets().direct().remembered();
    }

    public void useDirectly(NodeId mirror) {
        roles.tickets().direct().remember(mirror);
    }

    /** Staged shares are committed first, because a restart would otherwise bring back the route that they have stored. */
    public void stopDirect(NodeId mirror) {
        store.commitAll();
        roles.tickets().stopDirect(mirror);
    }
}
