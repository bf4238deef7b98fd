package org.nonos.mesh.admin.zone;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.PagedList;

/** The calls for being a mirror, using mirrors, seeding and denying. */
public final class MirrorApi {
    /** The id of the grant for strangers. */
    public static final String OPEN = "open";

    private MirrorApi() {}

    /** Makes a ticket for a friend. */
    public static Call<TicketJson> invite(long quotaBytes, String note) {
        return Call.post(TicketJson.class, "mirror/tickets")
                .query("quotaBytes", quotaBytes)
                .query("note", note, "");
    }

    /** @param address where others reach the node, as {@code HOST[:PORT]}, several with commas; empty: where it believes */
    public static Call<TicketJson> invite(long quotaBytes, String note, String address) {
        return invite(quotaBytes, note).query("address", address, "");
    }

    /** @param webBytes what browsers may fetch of the ticket's zones in a month; 0: nothing */
    public static Call<TicketJson> invite(long quotaBytes, String note, String address, long webBytes) {
        return invite(quotaBytes, note, address).query("webBytes", webBytes, 0L);
    }

    /** Changes what browsers may fetch of a ticket's zones in a month; 0: nothing. */
    public static Call<GrantJson> setWebBudget(String grantId, long webBytes) {
        return Call.put(GrantJson.class, "mirror/grants/{id}/web", grantId).query("webBytes", webBytes);
    }

    /** Asks the node's mirrors until one offers to serve browsers. */
    public static Call<WebMirrorJson> findWeb() {
        return Call.post(WebMirrorJson.class, "mirrors/web").repeatable().timeout(Call.LONG_TIMEOUT);
    }

    /** Changes a grant's quota; that of {@link #OPEN} opens the mirror to strangers. */
    public static Call<GrantJson> setQuota(String grantId, long quotaBytes) {
        return Call.put(GrantJson.class, "mirror/grants/{id}", grantId).query("quotaBytes", quotaBytes);
    }

    /** @param purge delete its zones now, and not when they expire */
    public static Call<NoContent> revoke(String grantId, boolean purge) {
        return Call.delete("mirror/grants/{id}", grantId).query("purge", purge, false);
    }

    /** Tickets, seeds and the open quota. */
    public static PagedList<GrantJson> grants() {
        return new PagedList<>(GrantJson.class, "mirror/grants");
    }

    /** What the node stores for others. */
    public static PagedList<MirroredZoneJson> zones() {
        return new PagedList<>(MirroredZoneJson.class, "mirror/zones");
    }

    /** One of them. */
    public static Call<MirroredZoneJson> zone(String zoneId) {
        return Call.get(MirroredZoneJson.class, "mirror/zones/{id}", zoneId);
    }

    /**
     * Begins to fetch a zone, and then serves it and its later versions under this node's name.
     *
     * @param quotaBytes null: three times its size, at least 1 GiB
     */
    public static Call<MirroredZoneJson> seed(String target, @Nullable Long quotaBytes) {
        return Call.post(MirroredZoneJson.class, "seeds")
                .query("quotaBytes", quotaBytes)
                .json(new TargetJson(target))
                .timeout(Call.LONG_TIMEOUT);
    }

    /** Deletes a seeded zone. */
    public static Call<NoContent> stopSeeding(String target) {
        return Call.post(NoContent.class, "seeds/remove").json(new TargetJson(target));
    }

    /** Stores this node's zones on the ticket's mirror, those that exist too. */
    public static Call<MirrorJson> use(String ticket) {
        return Call.post(MirrorJson.class, "mirrors")
                .json(new TicketJson(ticket, null))
                .timeout(Call.LONG_TIMEOUT);
    }

    /** The mirrors whose tickets the node has. */
    public static PagedList<MirrorJson> used() {
        return new PagedList<>(MirrorJson.class, "mirrors");
    }

    /** Forgets a ticket. */
    public static Call<NoContent> forget(String node) {
        return Call.delete("mirrors/{node}", node);
    }

    /** Later shares and reads use this mirror without relays, so it sees the node. */
    public static Call<NoContent> rememberDirect(String node) {
        return Call.put(NoContent.class, "direct-mirrors/{node}", node);
    }

    /** Undoes {@link #rememberDirect}. */
    public static Call<NoContent> forgetDirect(String node) {
        return Call.delete("direct-mirrors/{node}", node);
    }

    /** The mirrors of {@link #rememberDirect}. */
    public static PagedList<DirectMirrorJson> direct() {
        return new PagedList<>(DirectMirrorJson.class, "direct-mirrors");
    }

    /** Deletes and refuses zones and capsules; answers with their hashes. */
    public static Call<DenyListJson> deny(List<String> entries) {
        return Call.post(DenyListJson.class, "denied").json(new DenyListJson(new ArrayList<>(entries)));
    }

    /** Undoes {@link #deny}. */
    public static Call<DenyListJson> allow(List<String> entries) {
        return Call.post(DenyListJson.class, "denied/remove").json(new DenyListJson(new ArrayList<>(entries)));
    }

    /** The whole list. */
    public static Call<DenyListJson> denied() {
        return Call.get(DenyListJson.class, "denied");
    }
}
