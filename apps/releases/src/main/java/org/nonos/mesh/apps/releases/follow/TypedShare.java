package org.nonos.mesh.apps.releases.follow;

import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.WriterRequest;
import org.nonos.mesh.zone.ZoneHead;

/** Reads a shared folder. The id of its files takes the place of a capsule, and its writer downloads them from the open read. */
public final class TypedShare implements LabelSource {

    private final ReaderService reader;
    private final WriterRequest.Subject subject;
    private volatile Optional<ReadTable.Read> newest = Optional.empty();

    public TypedShare(NodeRoles roles, WriterRequest.Subject subject) {
        this.reader = new ReaderService(roles);
        this.subject = subject;
    }

    @Override
    public Lookup lookUp(FollowSpec spec, boolean recheck) {
        ReaderService.Opened opened = reader.open(
                subject.target(),
                false,
                false,
                DirectChoice.of(subject.direct().orElse(null)),
                recheck ? LookupMode.RECHECK : LookupMode.FOLLOW);
        if (!(opened instanceof ReaderService.Opened.Files(ReadTable.Read read))
                || read.selection().isEmpty()) {
            throw new ZoneFailure(ZoneFailure.Reason.NOT_FOUND, "The name no longer leads to shared files.");
        }
        remember(read);
        ZoneHead head = read.zone().head();
        return new Lookup(
                new Sighting(
                        head.zone().hash(),
                        head.version(),
                        0,
                        head.expiresAtMillis(),
                        Optional.of(read.contentId()),
                        read.zone().confirmed(),
                        Optional.empty()),
                () -> reader.reads().awaitNews(read));
    }

    /** Two lookups may overlap, and the rollout ignores the one that has found the older version. */
    private synchronized void remember(ReadTable.Read read) {
        ZoneHead head = read.zone().head();
        if (newest.map(it -> it.zone().head())
                .filter(it -> it.zone().equals(head.zone()) && it.version().compareTo(head.version()) > 0)
                .isEmpty()) {
            newest = Optional.of(read);
        }
    }

    @Override
    public Optional<String> readId() {
        return newest.map(ReadTable.Read::id);
    }
}
