package org.nonos.mesh.gateway.event;

/** Lets a test in another package read a {@link Journal} to its end. */
public final class JournalAccess {
    private JournalAccess() {}

    public static long lastId(Journal journal) {
        return journal.lastId();
    }
}
