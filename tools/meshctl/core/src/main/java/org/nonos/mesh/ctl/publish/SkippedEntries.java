package org.nonos.mesh.ctl.publish;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;

/**
 * The entries that one round of a watch cannot share, with the reasons. An entry that is <em>held back</em> stays as the zone has it,
 * with all that it contains. An entry that is <em>left out</em> is not in the new version. This class is thread-safe.
 */
public final class SkippedEntries {
    static final String BEING_WRITTEN = "a program is writing to it";

    private static final int MAX_LISTED = 5;

    private final boolean tolerated;
    private final Set<String> held = new HashSet<>();
    private final SortedMap<String, String> sentences = new TreeMap<>();

    /** @param tolerated false if a failure is to end the share, as it does outside a watch */
    SkippedEntries(boolean tolerated) {
        this.tolerated = tolerated;
    }

    boolean areTolerated() {
        return tolerated;
    }

    synchronized void hold(String name, String reason) {
        if (held.add(name)) {
            sentences.put(name, describeHeld(name, reason));
        }
    }

    /** Holds the entry back in a watch, and otherwise throws the failure. */
    void holdOrThrow(String name, CtlFailure failure) {
        if (!tolerated) {
            throw failure;
        }
        hold(
                name,
                failure instanceof FileChanged
                        ? BEING_WRITTEN
                        : String.valueOf(CheckFailure.ofShare(failure).getMessage()));
    }

    /** Keeps a name that the folder does not have now, in case the zone has it. */
    synchronized void holdAbsent(String name) {
        held.add(name);
    }

    synchronized void leaveOut(String name, String reason) {
        sentences.put(name, name + " is left out: " + reason);
    }

    synchronized boolean contains(String name) {
        return sentences.containsKey(name);
    }

    /** Returns the names that keep what the zone has. */
    public synchronized Set<String> held() {
        return Set.copyOf(held);
    }

    /** Returns a sentence for each of the first few entries, and one that counts the rest. */
    public synchronized List<String> describe() {
        List<String> lines = new ArrayList<>();
        sentences.values().stream().limit(MAX_LISTED).map(PeerText::plain).forEach(lines::add);
        if (sentences.size() > MAX_LISTED) {
            lines.add("in all, " + Sizes.count(sentences.size()) + " entries are held back or left out");
        }
        return lines;
    }

    /** Returns the sentence for a file that has not settled. */
    public static String describeBusy(String name) {
        return PeerText.plain(describeHeld(name, BEING_WRITTEN));
    }

    private static String describeHeld(String name, String reason) {
        return name + " is held back: " + reason;
    }
}
