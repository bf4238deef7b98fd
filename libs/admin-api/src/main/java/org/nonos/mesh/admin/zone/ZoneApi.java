package org.nonos.mesh.admin.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.rollout.RolloutApi;

/** The owner's calls. The parameter {@code zone} is a zone's name or its {@link ZoneJson#zoneId}. All need the admin token. */
public final class ZoneApi {
    /** A header, since URLs end up in logs. */
    public static final String TITLE_HEADER = "Mesh-Title";

    /** Gives the shared folder's name, form-encoded. Unlike the title, it is stored in the zone, where readers see it. */
    public static final String FOLDER_NAME_HEADER = "Mesh-Folder-Name";

    /** Gives about how many bytes the sent files have. The node chooses the size of its packs by that, so that a later edit rewrites little. */
    public static final String SIZE_HEADER = "Mesh-Size";

    /** The type of a tar entry that keeps the previous version's entries from its name to its link name, inclusive. */
    public static final byte KEEP_ENTRY = 'R';

    /** An id of the caller's choice for one share, for {@link #describe} and {@link #cancel}. */
    public static final String SHARE_HEADER = "Mesh-Share";

    private static final Duration UPLOAD_TIMEOUT = Duration.ofDays(1);

    private ZoneApi() {}

    /** Shares a tar archive of files and folders in the order of {@code tar --sort=name}. */
    public static Call<ZoneJson> share(HttpRequest.BodyPublisher tar, ShareOptions options) {
        return Call.post(ZoneJson.class, "zones")
                .query("name", options.name())
                .query("seconds", options.seconds())
                .query("copies", options.copies())
                .query("single", options.single(), false)
                .query("fresh", options.fresh(), false)
                .query("background", options.background(), false)
                .query("force", options.force(), false)
                .query("overwrite", options.overwrite(), false)
                .query("direct", options.direct())
                .query("mirrors", options.mirrors().isEmpty() ? null : String.join(",", options.mirrors()))
                .bytes(tar)
                .timeout(UPLOAD_TIMEOUT);
    }

    /** @param title what the node's own list calls the files */
    public static Call<ZoneJson> share(HttpRequest.BodyPublisher tar, ShareOptions options, String title) {
        return share(tar, options).header(TITLE_HEADER, URLEncoder.encode(title, UTF_8));
    }

    /**
     * Shares an archive that begins with entries of the type {@link #KEEP_ENTRY}, whose files the node does not read.
     *
     * @param base the {@link ChangesJson#contentId} of the previous version; any other is refused as {@code stale-base}
     */
    public static Call<ZoneJson> update(
            HttpRequest.BodyPublisher tar, ShareOptions options, String title, String base) {
        return share(tar, options, title).query("base", base);
    }

    /** The zone with a link that leads strangers through the node's peers, or to the node, which it then reveals. */
    public static Call<ZoneJson> invite(String zone) {
        return Call.post(ZoneJson.class, "zones/{zone}/invite", zone).repeatable();
    }

    /** Says which entries of the archive a release would leave out. Unlike a share, it includes the builds that Git ignores. */
    public static Call<SelectionJson> selectForRelease(
            HttpRequest.BodyPublisher tar, String folderName, boolean includeSecrets) {
        return select(tar, folderName, includeSecrets).query("release", true, false);
    }

    /** Which entries of the archive {@code mesh share} would leave out of a folder of this name. Stores nothing. */
    public static Call<SelectionJson> select(HttpRequest.BodyPublisher tar, String folderName, boolean includeSecrets) {
        return Call.post(SelectionJson.class, "selections")
                .query("includeSecrets", includeSecrets, false)
                .bytes(tar)
                .header(TITLE_HEADER, URLEncoder.encode(folderName, UTF_8));
    }

    /** Has a mirror serve the zone to browsers. Whoever controls that mirror's web address can steal the key. */
    public static Call<ZoneJson> enableWeb(String zone) {
        return Call.put(ZoneJson.class, "zones/{zone}/web", zone).timeout(Call.LONG_TIMEOUT);
    }

    /** Takes the zone off the web. */
    public static Call<NoContent> disableWeb(String zone) {
        return Call.delete("zones/{zone}/web", zone).timeout(Call.LONG_TIMEOUT);
    }

    /** The zones that the node owns. */
    public static PagedList<ZoneJson> list() {
        return new PagedList<>(ZoneJson.class, "zones");
    }

    /** One of them. */
    public static Call<ZoneJson> show(String zone) {
        return Call.get(ZoneJson.class, "zones/{zone}", zone);
    }

    /** The way that the zone's latest upload takes. */
    public static Call<RouteJson> route(String zone) {
        return Call.get(RouteJson.class, "zones/{zone}/route", zone);
    }

    /** Like {@link #show}, but also takes a link or a petname. */
    public static Call<ZoneJson> find(String target) {
        return Call.post(ZoneJson.class, "zones/find")
                .json(new TargetJson(target))
                .repeatable();
    }

    /** Ends the link, and has mirrors delete the files. */
    public static Call<ZoneJson> withdraw(String zone) {
        return Call.post(ZoneJson.class, "zones/{zone}/withdraw", zone).timeout(Call.LONG_TIMEOUT);
    }

    /** Allows shared files and releases in one zone, whose link then opens both. */
    public static Call<ZoneJson> combine(String zone) {
        return Call.post(ZoneJson.class, "zones/{zone}/combine", zone);
    }

    /** Lets the present version last so long from now; null: as long as before. */
    public static Call<ZoneJson> renew(String zone, @Nullable Long seconds) {
        return Call.post(ZoneJson.class, "zones/{zone}/renew", zone)
                .query("seconds", seconds)
                .timeout(Call.LONG_TIMEOUT);
    }

    /**
     * Points a label to a zone, capsule, service or node. A zone of that name is made if there is none. Followers cannot see
     * the change while {@link ZoneJson#undelivered} is true.
     */
    public static Call<ZoneJson> setLabel(String zone, String label, String target) {
        return Call.put(ZoneJson.class, "zones/{zone}/labels/{label}", zone, label)
                .json(new TargetJson(target))
                .timeout(RolloutApi.MOVE_TIMEOUT);
    }

    /**
     * Sets a label although the node would refuse its capsule.
     *
     * @param allowMissing accepts a capsule that the node does not know, or that nobody offers any more
     * @param allowShrink accepts a capsule that has lost most of the current one's files
     */
    public static Call<ZoneJson> setLabel(
            String zone, String label, String target, boolean allowMissing, boolean allowShrink) {
        return setLabel(zone, label, target)
                .query("allowMissing", allowMissing, false)
                .query("allowShrink", allowShrink, false);
    }

    /** Sets a label with these overrides, and makes no patches for its capsule if {@code noPatches} is true. */
    public static Call<ZoneJson> setLabel(
            String zone, String label, String target, boolean allowMissing, boolean allowShrink, boolean noPatches) {
        return setLabel(zone, label, target, allowMissing, allowShrink).query("noPatches", noPatches, false);
    }

    /** Removes a label. Afterwards, {@link ZoneJson#undelivered} from {@link #show} says whether others still see it. */
    public static Call<NoContent> removeLabel(String zone, String label) {
        return Call.delete("zones/{zone}/labels/{label}", zone, label).timeout(Call.LONG_TIMEOUT);
    }

    /** The root key, to be kept offline. */
    public static Call<RootKeyJson> exportRoot(String zone) {
        return Call.post(RootKeyJson.class, "zones/{zone}/root", zone);
    }

    /** Deletes the node's copy of the root key. */
    public static Call<NoContent> forgetRoot(String zone) {
        return Call.delete("zones/{zone}/root", zone);
    }

    /**
     * Replaces the working key. With a new name, this node takes the zone over.
     *
     * @param adopt publish the newest content that the mesh has, which may be a thief's, and not what this node wrote last
     */
    public static Call<ZoneJson> rotate(String zone, @Nullable String rootKey, boolean adopt) {
        return Call.post(ZoneJson.class, "zones/{zone}/rotate", zone)
                .query("adopt", adopt, false)
                .json(new RootKeyJson(rootKey))
                .timeout(Call.LONG_TIMEOUT);
    }

    /** Like {@link #rotate}, and replaces a version that was written elsewhere by what this node wrote last. */
    public static Call<ZoneJson> rotateAndOverwrite(String zone, @Nullable String rootKey) {
        return rotate(zone, rootKey, false).query("overwrite", true);
    }

    /** Before a share: what its zone remembers if it succeeds. */
    public static Call<NoContent> describe(String id, SourceJson source) {
        return Call.put(NoContent.class, "shares/{id}", id).json(source);
    }

    /** Stops or undoes a share. */
    public static Call<CancellationJson> cancel(String id) {
        return Call.post(CancellationJson.class, "shares/{id}/cancel", id);
    }

    /** What is remembered for a name, also after its zone was withdrawn. */
    public static Call<SourceJson> source(String name) {
        return Call.get(SourceJson.class, "sources/{name}", name);
    }

    /** Replaces that, from the next version on. */
    public static Call<NoContent> setSource(String name, SourceJson source) {
        return Call.put(NoContent.class, "sources/{name}", name).json(source);
    }

    /** The versions that can be restored. */
    public static Call<HistoryJson> history(String zone) {
        return Call.get(HistoryJson.class, "zones/{zone}/history", zone);
    }

    /** Shares an earlier version's files as the next version. */
    public static Call<ZoneJson> restore(String zone, String version, boolean overwrite) {
        return Call.post(ZoneJson.class, "zones/{zone}/history/{version}/restore", zone, version)
                .query("overwrite", overwrite, false)
                .timeout(UPLOAD_TIMEOUT);
    }

    /** Gets the keys of named zones that are younger than a restored backup from the invited mirrors. */
    public static Call<RecoveryJson> recoverKeys() {
        return Call.post(RecoveryJson.class, "zones/recover").timeout(Call.LONG_TIMEOUT);
    }

    /** Fetches the newest version, and goes on from it. */
    public static Call<ZoneJson> adopt(String zone) {
        return Call.post(ZoneJson.class, "zones/{zone}/adopt", zone).timeout(UPLOAD_TIMEOUT);
    }
}
