package org.nonos.mesh.admin.peer;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.PagedList;

/** The calls for peers, links, invitations, bans and circuits. */
public final class PeerApi {

    private PeerApi() {}

    /** The nodes that this one is linked to or has heard of. */
    public static PagedList<PeerJson> list() {
        return new PagedList<>(PeerJson.class, "peers");
    }

    /** Whether there is a link with a node, or why there is none. */
    public static Call<LinkJson> link(String node) {
        return Call.get(LinkJson.class, "peers/{node}/link", node);
    }

    /** Dials a node; {@link #link} reports the outcome. */
    public static Call<NoContent> dial(String node, String endpoint) {
        return Call.put(NoContent.class, "peers/{node}/link", node).json(new NewLinkJson(endpoint));
    }

    /** Closes a link; either node may dial again. */
    public static Call<NoContent> drop(String node) {
        return Call.delete("peers/{node}/link", node);
    }

    /** All nodes that the operator has banned. */
    public static Call<Page<BanJson>> bans() {
        return Call.page(BanJson.class, "bans");
    }

    /** Bans a node, even across restarts. */
    public static Call<NoContent> ban(String node) {
        return Call.put(NoContent.class, "bans/{node}", node);
    }

    /** Lifts a ban. */
    public static Call<NoContent> unban(String node) {
        return Call.delete("bans/{node}", node);
    }

    /** Lists the names that the operator has given to nodes. */
    public static Call<Page<PeerNameJson>> names() {
        return Call.page(PeerNameJson.class, "peer-names");
    }

    /** Gives a node a name, which no other node learns. */
    public static Call<NoContent> name(String node, String name) {
        return Call.put(NoContent.class, "peer-names/{node}", node).json(new NewPeerNameJson(name));
    }

    /** Removes a node's name. */
    public static Call<NoContent> unname(String node) {
        return Call.delete("peer-names/{node}", node);
    }

    /** Lists the members, including those that are not linked. */
    public static PagedList<MemberJson> members() {
        return new PagedList<>(MemberJson.class, "members");
    }

    /** Retires a member, so that the node no longer misses it. */
    public static Call<NoContent> retire(String node) {
        return Call.put(NoContent.class, "members/{node}/retirement", node);
    }

    /** Takes a retirement back. */
    public static Call<NoContent> reinstate(String node) {
        return Call.delete("members/{node}/retirement", node);
    }

    /** All pinned post-quantum keys. */
    public static Call<Page<PinJson>> pins() {
        return Call.page(PinJson.class, "pins");
    }

    /** Forgets a node's post-quantum key. */
    public static Call<NoContent> unpin(String node) {
        return Call.delete("pins/{node}", node);
    }

    /** Makes an invitation. */
    public static Call<InvitationJson> invite() {
        return Call.post(InvitationJson.class, "invitations").repeatable();
    }

    /** Accepts an invitation; {@link #link} reports the outcome. */
    public static Call<InvitedJson> accept(String uri) {
        return Call.post(InvitedJson.class, "invitations/accept")
                .json(new InvitationJson(uri, null, null))
                .repeatable();
    }

    /** All circuits that start at the node. */
    public static Call<Page<CircuitJson>> circuits() {
        return Call.page(CircuitJson.class, "circuits");
    }

    /** The first 1 to 200 of the circuits. */
    public static Call<Page<CircuitJson>> circuits(int limit) {
        return circuits().query("limit", limit);
    }

    /** Nodes, links, circuits and transfers. */
    public static Call<TopologyJson> topology() {
        return Call.get(TopologyJson.class, "topology");
    }
}
