package org.nonos.mesh.apps.sharing.zone.reader;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneExecutor;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;

/** Lets a few downloads run at a time, in the order of their arrival. Thread-safe. */
final class DownloadQueue {
    /** Each holds up to 10 MiB. */
    private static final int MAX_RUNNING = 8;

    private static final int MAX_WAITING = 256;

    private final ZoneExecutor executor;

    /** The running downloads, then the waiting ones. */
    private final List<Mailbox<Boolean>> turns = new ArrayList<>();

    DownloadQueue(ZoneExecutor executor) {
        this.executor = executor;
    }

    /** Blocks until the download has had its turn. */
    void run(Runnable download) {
        Mailbox<Boolean> turn = executor.newMailbox();
        enter(turn);
        try {
            turn.take();
            download.run();
        } finally {
            leave(turn);
        }
    }

    private synchronized void enter(Mailbox<Boolean> turn) {
        if (turns.size() >= MAX_RUNNING + MAX_WAITING) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BUSY, MAX_WAITING + " downloads are waiting on this node; try again later.");
        }
        turns.add(turn);
        if (turns.size() <= MAX_RUNNING) {
            turn.put(true);
        }
    }

    private synchronized void leave(Mailbox<Boolean> turn) {
        int place = turns.indexOf(turn);
        turns.remove(place);
        if (place < MAX_RUNNING && turns.size() >= MAX_RUNNING) {
            turns.get(MAX_RUNNING - 1).put(true);
        }
    }
}
