package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.util.List;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.install.BadArchive;
import org.nonos.mesh.install.Destination;
import org.nonos.mesh.install.FileText;
import org.nonos.mesh.install.Part;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.platform.name.Substitute;

/** Brings files of a read into a {@link Staging} folder, and resumes for as long as attempts make progress. */
public final class ZoneDownload {

    private static final int MAX_IDLE_ATTEMPTS = 2;

    /** What an entry takes on disk beyond its content: half a block on average. */
    private static final long ENTRY_OVERHEAD_BYTES = 2_048;

    private final ReadSession session;
    private final Staging staging;
    private final Part part;
    private final boolean terminal;
    private boolean startedOver;
    private int idleAttempts;

    ZoneDownload(ReadSession session, Staging staging, Part part, boolean terminal) {
        this.session = session;
        this.staging = staging;
        this.part = part;
        this.terminal = terminal;
    }

    List<Substitute> run(ReadJson opened) throws IOException, InterruptedException {
        Thread notice = new Thread(() -> System.err.println((terminal ? "\n" : "") + "what has arrived is kept in "
                + staging.content().getParent() + "; the same command resumes"));
        Runtime.getRuntime().addShutdownHook(notice);
        try {
            return fetch(opened);
        } finally {
            cancel(notice);
        }
    }

    private static void cancel(Thread notice) {
        try {
            Runtime.getRuntime().removeShutdownHook(notice);
        } catch (IllegalStateException e) {
            // The process is ending, and the notice applies.
        }
    }

    private List<Substitute> fetch(ReadJson opened) throws IOException, InterruptedException {
        ReadJson read = opened;
        while (true) {
            staging.prepare(part.id());
            Extraction extraction = new Extraction(staging, read, part);
            long before = extraction.entries() + extraction.bytes();
            try {
                attempt(read, extraction);
                return extraction.substitutes();
            } catch (BadArchive e) {
                // Files of an earlier attempt may have been deleted, or cut short by a power failure.
                staging.discard();
                if (before == 0 || startedOver) {
                    throw e;
                }
                startedOver = true;
            } catch (CtlFailure e) {
                idleAttempts = extraction.entries() + extraction.bytes() > before ? 0 : idleAttempts + 1;
                read = recover(read, session.explain(read, e), extraction.bytes());
            }
        }
    }

    private void attempt(ReadJson read, Extraction extraction) throws IOException {
        long kept = extraction.bytes();
        staging.requireSpace(part.bytes() - kept + (part.entries() - extraction.entries()) * ENTRY_OVERHEAD_BYTES);
        if (kept > 0 && idleAttempts == 0) {
            System.err.println("resuming after " + Sizes.bytes(kept) + " of " + Sizes.bytes(part.bytes()));
        }
        try (ProgressBar bar = session.watch(ProgressBar.logging(terminal, "getting"), read)) {
            bar.expect(part.bytes() - kept);
            extraction.run(session.client(), done -> bar.accept(done - kept));
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.FAILED, "cannot write the files: " + PeerText.plain(FileTrouble.sentence(e)));
        }
    }

    /** Returns the read to go on with. */
    private ReadJson recover(ReadJson read, CtlFailure failure, long keptBytes)
            throws IOException, InterruptedException {
        try {
            if (idleAttempts >= MAX_IDLE_ATTEMPTS) {
                throw Withdrawal.orElse(session, failure);
            }
            if (failure.exitCode() == ExitCode.UNREACHABLE) {
                return sameContent(read, session.reopenAfterRestart(failure).value());
            }
            if (NodeRefusal.hasCode(failure, RefusalCode.NO_SUCH_READ)) {
                return sameContent(read, session.open().value());
            }
            if (ReadSession.mayPass(failure)) {
                return read;
            }
            throw failure;
        } catch (CtlFailure e) {
            if (keptBytes > 0) {
                System.err.println(Sizes.bytes(keptBytes) + " are kept in "
                        + staging.content().getParent()
                        + (NodeRefusal.hasCode(e, RefusalCode.LINK_WITHDRAWN) ? "" : "; the same command resumes"));
            }
            throw e;
        }
    }

    private static ReadJson sameContent(ReadJson before, ReadJson now) {
        if (!now.contentId().equals(before.contentId())) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "the owner has shared a new version meanwhile; run the command again to get that");
        }
        return now;
    }

    /** Downloads a zone's file or folder, and moves it into place once it is complete. */
    public static void save(Destination destination, ReadSession session, ReadJson read, boolean terminal)
            throws IOException, InterruptedException {
        try (Staging staging = destination.stage()) {
            List<Substitute> substitutes = new ZoneDownload(session, staging, Part.whole(read), terminal).run(read);
            destination.commit(staging);
            if (destination.isFolder()) {
                substitutes.forEach(FileText::noteSubstitute);
            }
        }
    }
}
