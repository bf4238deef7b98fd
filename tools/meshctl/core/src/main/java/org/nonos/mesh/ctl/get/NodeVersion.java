package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.install.BadArchive;
import org.nonos.mesh.install.FileText;
import org.nonos.mesh.install.Part;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.install.VersionSource;
import org.nonos.mesh.zone.ZoneEntry;
import tools.jackson.core.JacksonException;

/** A version that a node has looked up. */
public record NodeVersion(ReadSession session, ReadJson read, boolean terminal) implements VersionSource {

    @Override
    public Optional<List<EntryJson>> entries() throws IOException, InterruptedException {
        try (Download download = session.client().download(ReadApi.entries(read.readId()))) {
            return Optional.of(checked(EntryJson.readAll(download.stream(), read.entries() + 1)));
        } catch (JacksonException | IllegalArgumentException e) {
            throw new BadArchive("the list of files is malformed");
        } catch (CtlFailure e) {
            throw Withdrawal.orElse(session, session.explain(read, e));
        }
    }

    /** What the list lacks is deleted, so it must be complete. */
    private List<EntryJson> checked(List<EntryJson> entries) {
        String last = "";
        long bytes = 0;
        for (EntryJson listed : entries) {
            ZoneEntry entry = new ZoneEntry(
                    listed.path(), listed.folder() ? ZoneEntry.Kind.FOLDER : ZoneEntry.Kind.FILE, listed.bytes());
            if (ZoneEntry.PATH_ORDER.compare(last, entry.path()) >= 0) {
                throw new BadArchive("a name is repeated or out of order");
            }
            last = entry.path();
            bytes += entry.bytes();
        }
        if (entries.size() != read.entries() || bytes != read.bytes()) {
            throw new BadArchive("the list of files differs from what the zone announces");
        }
        return entries;
    }

    @Override
    public void download(Part part, Staging staging) throws IOException, InterruptedException {
        new ZoneDownload(session, staging, part, terminal).run(read).forEach(FileText::noteSubstitute);
    }
}
