package org.nonos.mesh.admin.event;

/** An attribute of the node's events. Every value is a string, and {@link EventType} says which events have which attributes. */
public enum EventAttribute {
    ANONYMITY("anonymity", "how well the circuit hides this node"),
    CAPSULE_ID("capsuleId", "the capsule's id"),
    CHANNEL("channel", "how this node heard of the other, such as beacon or invitation"),
    DIRECTION("direction", "in if the peer has dialled, and otherwise out"),
    EVENT_ID("eventId", "the id of the operator event, which is the same on all nodes"),
    FAILURE("failure", "a sentence that says why the fetch has failed, or an empty text"),
    FAILURE_CODE("failureCode", "why the fetch has failed: cancelled, room, traffic or other"),
    HANDLE("handle", "the circuit's number on this node"),
    HIDDEN("hidden", "true for hidden activity, and otherwise missing"),
    HOLDER("holder", "the holder's address"),
    HOPS("hops", "the number of the circuit's hops"),
    ISSUER("issuer", "the address of the node that has sent the operator event"),
    ITEM("item", "the id of the gossip item"),
    KIND("kind", "the kind of the receipt or of the gossip item"),
    LENGTH("length", "the capsule's size in bytes"),
    NAME("name", "the capsule's name"),
    NODE("node", "the other node's address; missing if that node is unknown"),
    PATH("path", "the short addresses of the circuit's hops"),
    PEER("peer", "the peer's address"),
    POST_QUANTUM("postQuantum", "true if the peer has proved a post-quantum key"),
    PUBLISHER("publisher", "the publisher's address"),
    REASON("reason", "a short cause, such as idle-timeout"),
    RECEIPT_ID("receiptId", "the receipt's id"),
    RECORDS("records", "the number of records"),
    SCORE("score", "the node's score, from 0 to 1"),
    SOURCE("source", "the id of the peer that has delivered the item; missing for this node's own"),
    TOPIC("topic", "the type of the operator event"),
    TOTAL_BYTES("totalBytes", "the size of the download in bytes"),
    TRANSFER_ID("transferId", "the transfer's id"),
    TYPES("types", "the types of the events that may be missing, separated by commas"),
    VERDICT("verdict", "this node's verdict on the other"),
    VERSION("version", "the capsule's version");

    private final String id;
    private final String description;

    EventAttribute(String id, String description) {
        this.id = id;
        this.description = description;
    }

    /** Returns the key in {@link NodeEvent#attributes}. */
    public String id() {
        return id;
    }

    public String description() {
        return description;
    }
}
