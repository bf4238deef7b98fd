package org.nonos.mesh.admin.zone;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.PagedList;

/** The reader's calls. All need the admin token. */
public final class ReadApi {
    private ReadApi() {}

    /**
     * Looks a link or name up.
     *
     * @param stale accept a version that has expired
     * @param whole first fetch all of the zone into the cache, so that no mirror sees which part is read
     */
    public static Call<ReadJson> open(String target, boolean stale, boolean whole) {
        return Call.post(ReadJson.class, "reads")
                .query("stale", stale, false)
                .query("whole", whole, false)
                .json(new TargetJson(target))
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /** @param direct true: from one mirror without relays, so it sees the node; false: over circuits; null: as remembered */
    public static Call<ReadJson> open(String target, boolean stale, boolean whole, @Nullable Boolean direct) {
        return open(target, stale, whole).query("direct", direct);
    }

    /**
     * Opens a zone that is read again and again, over circuits with vanguards.
     *
     * @param recheck one node's word that nothing has changed since the last such call is enough
     */
    public static Call<ReadJson> follow(String target, @Nullable Boolean direct, boolean recheck) {
        return open(target, false, false, direct).query("follow", true).query("recheck", recheck, false);
    }

    /** Opens a label for a follow that names its node, so that the lookup takes a shorter path if there are too few relays. */
    public static Call<ReadJson> followListed(String target) {
        return follow(target, null, false).query("listed", true);
    }

    /** The way that the read's files take. */
    public static Call<RouteJson> route(String readId) {
        return Call.get(RouteJson.class, "reads/{id}/route", readId);
    }

    /** Dials the link's contacts, which learn the node's identity and address. Meant for a temporary node. */
    public static Call<NoContent> join(String link) {
        return Call.post(NoContent.class, "reads/join")
                .json(new TargetJson(link))
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /** Progress, and why a download broke off. */
    public static Call<ReadJson> show(String readId) {
        return Call.get(ReadJson.class, "reads/{id}", readId);
    }

    /**
     * A tar archive of the folder's content, or of the one file under its last name.
     *
     * @param from how many entries to leave out
     * @param offset how many bytes of the next entry to leave out; its header gives the size of the rest
     */
    public static Call<Content> archive(String readId, int from, long offset) {
        return Call.get(Content.class, "reads/{id}/archive", readId)
                .query("from", from, 0)
                .query("offset", offset, 0L);
    }

    /** Like {@link #archive}, with only the {@link #entries} of these numbers; {@code from} counts only those. */
    public static Call<Content> part(String readId, BitSet only, int from, long offset) {
        return Call.post(Content.class, "reads/{id}/archive", readId)
                .query("from", from, 0)
                .query("offset", offset, 0L)
                .bytes(only.toByteArray());
    }

    /** The archive's entries without their content, for {@link EntryJson#readAll}. */
    public static Call<Content> entries(String readId) {
        return Call.get(Content.class, "reads/{id}/entries", readId);
    }

    /** The bytes of a file; takes the header {@code Range}. */
    public static Call<Content> content(String readId) {
        return Call.get(Content.class, "reads/{id}/content", readId);
    }

    /**
     * The file, or the folder as a ZIP archive, as an attachment for a browser.
     *
     * @param name of the file or folder
     */
    public static Call<Content> download(String readId, String name) {
        return Call.get(Content.class, "reads/{id}/download", readId).query("name", name, "files");
    }

    /** How far {@link #download} has come. */
    public static Call<DownloadJson> progress(String readId) {
        return Call.get(DownloadJson.class, "reads/{id}/progress", readId);
    }

    /** Breaks {@link #download} off, and refuses it for this read from now on. */
    public static Call<NoContent> cancelDownload(String readId) {
        return Call.delete("reads/{id}/download", readId);
    }

    /** The petnames. */
    public static PagedList<NameJson> names() {
        return new PagedList<>(NameJson.class, "names");
    }

    /** @param replace otherwise a name that means another zone is a {@code conflict} */
    public static Call<NameJson> addName(String name, String target, boolean replace) {
        return Call.put(NameJson.class, "names/{name}", name)
                .query("replace", replace, false)
                .json(new TargetJson(target));
    }

    /** Removes a petname. */
    public static Call<NoContent> removeName(String name) {
        return Call.delete("names/{name}", name);
    }

    /** Waits up to half a minute for a version after that of the read. */
    public static Call<NewsJson> awaitNews(String id) {
        return Call.post(NewsJson.class, "reads/{id}/wait", id);
    }
}
