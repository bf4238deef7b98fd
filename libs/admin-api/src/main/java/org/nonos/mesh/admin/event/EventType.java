package org.nonos.mesh.admin.event;

import static org.nonos.mesh.admin.event.EventAttribute.ANONYMITY;
import static org.nonos.mesh.admin.event.EventAttribute.CAPSULE_ID;
import static org.nonos.mesh.admin.event.EventAttribute.CHANNEL;
import static org.nonos.mesh.admin.event.EventAttribute.DIRECTION;
import static org.nonos.mesh.admin.event.EventAttribute.EVENT_ID;
import static org.nonos.mesh.admin.event.EventAttribute.FAILURE;
import static org.nonos.mesh.admin.event.EventAttribute.FAILURE_CODE;
import static org.nonos.mesh.admin.event.EventAttribute.HANDLE;
import static org.nonos.mesh.admin.event.EventAttribute.HIDDEN;
import static org.nonos.mesh.admin.event.EventAttribute.HOLDER;
import static org.nonos.mesh.admin.event.EventAttribute.HOPS;
import static org.nonos.mesh.admin.event.EventAttribute.ISSUER;
import static org.nonos.mesh.admin.event.EventAttribute.ITEM;
import static org.nonos.mesh.admin.event.EventAttribute.KIND;
import static org.nonos.mesh.admin.event.EventAttribute.LENGTH;
import static org.nonos.mesh.admin.event.EventAttribute.NAME;
import static org.nonos.mesh.admin.event.EventAttribute.NODE;
import static org.nonos.mesh.admin.event.EventAttribute.PATH;
import static org.nonos.mesh.admin.event.EventAttribute.PEER;
import static org.nonos.mesh.admin.event.EventAttribute.POST_QUANTUM;
import static org.nonos.mesh.admin.event.EventAttribute.PUBLISHER;
import static org.nonos.mesh.admin.event.EventAttribute.REASON;
import static org.nonos.mesh.admin.event.EventAttribute.RECEIPT_ID;
import static org.nonos.mesh.admin.event.EventAttribute.RECORDS;
import static org.nonos.mesh.admin.event.EventAttribute.SCORE;
import static org.nonos.mesh.admin.event.EventAttribute.SOURCE;
import static org.nonos.mesh.admin.event.EventAttribute.TOPIC;
import static org.nonos.mesh.admin.event.EventAttribute.TOTAL_BYTES;
import static org.nonos.mesh.admin.event.EventAttribute.TRANSFER_ID;
import static org.nonos.mesh.admin.event.EventAttribute.TYPES;
import static org.nonos.mesh.admin.event.EventAttribute.VERDICT;
import static org.nonos.mesh.admin.event.EventAttribute.VERSION;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Defines each type of the node's events. The node reports only these attributes, and the reference and OpenAPI are made from this list. */
public enum EventType {
    GAP("gateway", Kept.NOWHERE, "Events are missing after this id.", TYPES),
    OPERATOR_EVENT(
            "gateway",
            Kept.DISK,
            "A node has sent an operator event, which the field operatorEvent contains.",
            EVENT_ID,
            ISSUER,
            TOPIC),
    LINK_UP("gateway", Kept.DISK, "A peer has connected.", PEER, DIRECTION, POST_QUANTUM),
    LINK_DOWN("gateway", Kept.DISK, "The connection to a peer has ended.", PEER, REASON),
    NODE_DISCOVERED("discovery", Kept.DISK, "This node has heard of another one.", NODE, CHANNEL),
    TRUST_CHANGED("trust", Kept.DISK, "The score of a node has changed.", NODE, VERDICT, SCORE),
    CAPSULE_PUBLISHED(
            "state",
            Kept.DISK,
            "This node has published a capsule.",
            CAPSULE_ID,
            PUBLISHER,
            NAME,
            VERSION,
            LENGTH,
            HIDDEN),
    CAPSULE_LEARNED(
            "state",
            Kept.DISK,
            "This node has stored the manifest of a capsule that it did not know.",
            CAPSULE_ID,
            PUBLISHER,
            NAME,
            VERSION,
            LENGTH,
            HIDDEN),
    CAPSULE_RECEIVED(
            "state",
            Kept.DISK,
            "A capsule has arrived by radio or from a file.",
            CAPSULE_ID,
            PUBLISHER,
            NAME,
            VERSION,
            LENGTH,
            HIDDEN),
    CAPSULE_REMOVED(
            "state",
            Kept.DISK,
            "This node has deleted its copy of a capsule.",
            CAPSULE_ID,
            PUBLISHER,
            NAME,
            VERSION,
            LENGTH,
            HIDDEN),
    CAPSULE_EVICTED(
            "state",
            Kept.DISK,
            "This node has evicted its copy of a capsule to free space.",
            CAPSULE_ID,
            PUBLISHER,
            NAME,
            VERSION,
            LENGTH,
            HIDDEN),
    CONTENT_FOUND(
            "state",
            Kept.DISK,
            "This node has found a capsule's content on its disk again.",
            CAPSULE_ID,
            PUBLISHER,
            NAME,
            VERSION,
            LENGTH,
            HIDDEN),
    CHUNK_DAMAGED("state", Kept.DISK, "A part of a capsule is damaged on the disk.", CAPSULE_ID, HIDDEN),
    CAPSULE_RUNNING("state", Kept.DISK, "A capsule was reported as running.", CAPSULE_ID, HIDDEN),
    CAPSULE_STOPPED("state", Kept.DISK, "A capsule is no longer reported as running.", CAPSULE_ID, HIDDEN),
    RECEIPT_VERIFIED("state", Kept.DISK, "This node has verified and stored a receipt.", RECEIPT_ID, CAPSULE_ID, KIND),
    DOUBLE_SIGNALLED("state", Kept.DISK, "A node has made two receipts where only one is allowed.", NODE),
    TRANSFER_STARTED("state", Kept.DISK, "A fetch has begun.", TRANSFER_ID, CAPSULE_ID, TOTAL_BYTES, FAILURE, HIDDEN),
    TRANSFER_DONE("state", Kept.DISK, "A fetch is complete.", TRANSFER_ID, CAPSULE_ID, TOTAL_BYTES, FAILURE, HIDDEN),
    TRANSFER_FAILED(
            "state",
            Kept.DISK,
            "A fetch has failed.",
            TRANSFER_ID,
            CAPSULE_ID,
            TOTAL_BYTES,
            FAILURE,
            FAILURE_CODE,
            HIDDEN),
    PATCH_FAILED(
            "state",
            Kept.DISK,
            "A patch has failed, so the fetch downloads the whole capsule.",
            TRANSFER_ID,
            CAPSULE_ID,
            REASON,
            HIDDEN),
    HOLDER_REFUSED(
            "state", Kept.DISK, "A holder has sent corrupt content.", TRANSFER_ID, CAPSULE_ID, HOLDER, REASON, HIDDEN),
    CAPSULE_ANNOUNCED(
            "state",
            Kept.MEMORY,
            "Gossip has brought a capsule's manifest, which this node may have known already.",
            CAPSULE_ID,
            PUBLISHER,
            NAME,
            VERSION,
            LENGTH),
    ROOTS_AGREE("state", Kept.MEMORY, "A peer has the same records as this node.", PEER),
    ROOTS_DIFFER("state", Kept.MEMORY, "A peer's records differ from this node's.", PEER),
    RECONCILED("state", Kept.MEMORY, "A peer has supplied missing records.", PEER, RECORDS),
    CIRCUIT_READY("routing", Kept.MEMORY, "A circuit has been built.", HANDLE, HOPS, PATH, ANONYMITY),
    CIRCUIT_DRAINING("routing", Kept.MEMORY, "A circuit takes no new streams.", HANDLE),
    CIRCUIT_CLOSED("routing", Kept.MEMORY, "A circuit has ended.", HANDLE, REASON),
    GOSSIP_ITEM("gossip", Kept.MEMORY, "Gossip has accepted an item.", KIND, ITEM, SOURCE);

    private static final Map<String, EventType> BY_ID =
            Arrays.stream(values()).collect(Collectors.toMap(EventType::id, it -> it));

    /** Where the node keeps an event for readers that come later. Hidden activity is kept only in memory, whatever its type. */
    public enum Kept {
        DISK,
        MEMORY,
        NOWHERE
    }

    private final String id = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final String layer;
    private final Kept kept;
    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes an immutable list.
    private final List<EventAttribute> attributes;

    EventType(String layer, Kept kept, String description, EventAttribute... attributes) {
        this.layer = layer;
        this.kept = kept;
        this.description = description;
        this.attributes = List.of(attributes);
    }

    /** Returns nothing for a type that only a later release knows. */
    public static Optional<EventType> of(String id) {
        return Optional.ofNullable(BY_ID.get(id));
    }

    /** Returns the value of {@link NodeEvent#type}, such as {@code link-up}. */
    public String id() {
        return id;
    }

    /** Returns the name of the layer that reports such events. */
    public String layer() {
        return layer;
    }

    public Kept kept() {
        return kept;
    }

    public String description() {
        return description;
    }

    public List<EventAttribute> attributes() {
        return attributes;
    }
}
