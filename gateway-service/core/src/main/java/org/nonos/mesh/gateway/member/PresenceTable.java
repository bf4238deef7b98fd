package org.nonos.mesh.gateway.member;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.About;
import org.nonos.mesh.protocol.link.Goodbye;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Keeps each member's presence. Its size is bounded by the tables of key reports, names, invitations and bans. One thread uses it at a time. */
public final class PresenceTable {
    /** A dial takes five seconds to time out, so a member is reached within ten seconds after the network is back. */
    static final long REDIAL_MILLIS = 5_000;

    /** After this time discovery's slower search is left to find a missing member, because each dial costs some hundred bytes. */
    static final long EAGER_MILLIS = 900_000;

    static final long RARE_REDIAL_MILLIS = 300_000;

    /** A member that has answered with a refusal will not change its mind by itself. */
    static final long REFUSED_REDIAL_MILLIS = 60_000;

    static final int MAX_DIALS_PER_TICK = 4;

    /** A restart or a hiccup of the network ends sooner, and should raise no finding. */
    static final long OVERDUE_MILLIS = 15_000;

    /** The key reports are read after the start, and a name may be given again, so a row outlasts its grounds for this long. */
    static final long UNLISTED_MILLIS = 600_000;

    /** Gossip and reconciliation settle an ordinary difference within seconds. */
    static final long DIFFERING_MILLIS = 120_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Map<NodeId, Entry> entries = new TreeMap<>();
    private final Consumer<MemberRow> changed;
    private long serial;

    private static final class Entry {
        MemberRow row;
        Set<Ground> grounds = Set.of();
        long listedAtMillis;
        long changedAtMillis;
        long dialAtMillis;
        long cycleSeconds;
        long differsSinceMillis = NEVER;

        Entry(MemberRow row, long steadyMillis) {
            this.row = row;
            listedAtMillis = steadyMillis;
            changedAtMillis = steadyMillis;
            dialAtMillis = steadyMillis;
        }
    }

    /**
     * Shows one member.
     *
     * @param overdue says whether the member has been missing for long enough to tell the operator
     * @param cycleSeconds is the length of its proof cycle, or 0 if it has not told that since this node's start
     * @param rootsDiffer says whether the member is linked, and its state has differed from this node's for minutes
     */
    public record Listed(MemberRow row, Set<Ground> grounds, boolean overdue, long cycleSeconds, boolean rootsDiffer) {
        /** Returns the code of what is wrong, or an empty text. */
        public String reason() {
            return rootsDiffer ? "roots-differ" : row.cause().map(LinkEnd::code).orElse("");
        }

        public String explanation() {
            return rootsDiffer
                    ? "It is linked, but its manifests or receipts keep differing from this node's."
                    : row.explanation();
        }
    }

    /** @param changed is told whenever a listed member gets another presence */
    public PresenceTable(Consumer<MemberRow> changed) {
        this.changed = changed;
    }

    /** Takes the nodes that are members now. */
    public void expect(Map<NodeId, Set<Ground>> members, Clocks now) {
        members.keySet()
                .forEach(node -> entries.computeIfAbsent(
                        node, _ -> new Entry(MemberRow.unlinked(node, now.wallMillis()), now.steadyMillis())));
        entries.forEach((node, entry) -> {
            entry.grounds = members.getOrDefault(node, Set.of());
            boolean banned = entry.grounds.contains(Ground.BAN);
            entry.listedAtMillis = entry.grounds.isEmpty() ? entry.listedAtMillis : now.steadyMillis();
            if (banned) {
                become(entry, Presence.BANNED, Optional.empty(), now);
            } else if (entry.row.presence() == Presence.BANNED) {
                expectAgain(entry, now);
            }
        });
        serial +=
                entries.values().removeIf(entry -> now.steadyMillis() - entry.listedAtMillis > UNLISTED_MILLIS) ? 1 : 0;
    }

    private void expectAgain(Entry entry, Clocks now) {
        become(entry, entry.row.endpoints().isEmpty() ? Presence.UNLINKED : Presence.MISSING, Optional.empty(), now);
    }

    /** A new link also ends a retirement, because the node is evidently in use again. */
    public void linkUp(NodeId node, List<String> endpoints, List<String> ownEndpoints, Clocks now) {
        find(node).filter(entry -> entry.row.presence() != Presence.BANNED).ifPresent(entry -> {
            replace(entry, entry.row.at(endpoints, ownEndpoints));
            entry.cycleSeconds = 0;
            become(entry, Presence.LINKED, Optional.empty(), now);
        });
    }

    public void linkDown(NodeId node, LinkEnd end, Goodbye goodbye, Clocks now) {
        // This node's own stop says nothing about the member, whose row stays as it is for the next start.
        find(node)
                .filter(entry -> entry.row.presence() == Presence.LINKED && end != LinkEnd.SHUTTING_DOWN)
                .ifPresent(entry -> become(
                        entry,
                        presenceAfter(end, goodbye),
                        Optional.of(goodbye == Goodbye.BANNED ? LinkEnd.BANNED_BY_PEER : end),
                        now));
    }

    private static Presence presenceAfter(LinkEnd end, Goodbye goodbye) {
        return switch (goodbye) {
            case STOPPING -> Presence.STOPPED;
            case RETIRING -> Presence.RETIRED;
            case BANNED -> Presence.MISSING;
            case OTHER ->
                switch (end) {
                    case PEER_SAID_GOODBYE, DROPPED, UNUSED, REPLACED, DUPLICATE_LINK, TOO_MANY_LINKS, TRAFFIC_LIMIT ->
                        Presence.UNLINKED;
                    default -> Presence.MISSING;
                };
        };
    }

    public void dialFailed(NodeId node, LinkEnd end, Clocks now) {
        boolean refused = end.isAboutRealmKey()
                || end == LinkEnd.BANNED_BY_PEER
                || end == LinkEnd.OTHER_REALM
                || end == LinkEnd.PINNED_KEY_CHANGED;
        find(node).filter(entry -> entry.row.presence() == Presence.MISSING).ifPresent(entry -> {
            // A path that drops large packets can change at any time, so it is named only while the dials show it.
            if (refused
                    || end == LinkEnd.LARGE_PACKETS_LOST
                    || entry.row.cause().equals(Optional.of(LinkEnd.LARGE_PACKETS_LOST))) {
                become(entry, Presence.MISSING, Optional.of(end), now);
            }
            if (refused) {
                entry.dialAtMillis = now.steadyMillis() + REFUSED_REDIAL_MILLIS;
            }
        });
    }

    /** Takes the linked peers whose state differs from this node's at this moment. */
    public void rootsCompared(Set<NodeId> differing, Clocks now) {
        entries.forEach((node, entry) ->
                entry.differsSinceMillis = entry.row.presence() == Presence.LINKED && differing.contains(node)
                        ? Math.min(entry.differsSinceMillis, now.steadyMillis())
                        : NEVER);
    }

    public Set<NodeId> retired() {
        return entries.values().stream()
                .filter(entry -> entry.row.presence() == Presence.RETIRED)
                .map(entry -> entry.row.node())
                .collect(Collectors.toSet());
    }

    public void heard(NodeId node, About about) {
        find(node).ifPresent(entry -> {
            entry.cycleSeconds = about.cycleSeconds();
            replace(entry, entry.row.describedBy(about));
        });
    }

    /** Returns false if the node is no member. A banned member stays banned. */
    public boolean retire(NodeId node, Clocks now) {
        find(node)
                .filter(entry -> entry.row.presence() != Presence.BANNED)
                .ifPresent(entry -> become(entry, Presence.RETIRED, Optional.empty(), now));
        return isListed(node);
    }

    /** Takes a retirement back. Returns false if the node is no member. */
    public boolean reinstate(NodeId node, boolean linked, Clocks now) {
        find(node).filter(entry -> entry.row.presence() == Presence.RETIRED).ifPresent(entry -> {
            if (linked) {
                become(entry, Presence.LINKED, Optional.empty(), now);
            } else {
                expectAgain(entry, now);
            }
        });
        return isListed(node);
    }

    /** Returns the missing members that are to be dialled now, beginning with those that have waited longest. */
    public List<MemberRow> takeDials(Clocks now) {
        List<Entry> due = entries.values().stream()
                .filter(entry -> !entry.grounds.isEmpty()
                        && entry.row.presence() == Presence.MISSING
                        && !entry.row.endpoints().isEmpty()
                        && entry.dialAtMillis <= now.steadyMillis())
                .sorted(Comparator.comparingLong(entry -> entry.dialAtMillis))
                .limit(MAX_DIALS_PER_TICK)
                .toList();
        due.forEach(entry -> entry.dialAtMillis = now.steadyMillis()
                + (now.steadyMillis() - entry.changedAtMillis < EAGER_MILLIS ? REDIAL_MILLIS : RARE_REDIAL_MILLIS));
        return due.stream().map(entry -> entry.row).toList();
    }

    private void become(Entry entry, Presence next, Optional<LinkEnd> cause, Clocks now) {
        boolean differs = entry.row.presence() != next;
        replace(entry, entry.row.becoming(next, cause, now.wallMillis()));
        if (differs) {
            entry.changedAtMillis = now.steadyMillis();
            entry.differsSinceMillis = NEVER;
            // The first redial waits, so that a link which breaks at once is not made again in a loop. A timeout has
            // waited already.
            boolean timedOut = cause.filter(it -> it == LinkEnd.IDLE_TIMEOUT || it == LinkEnd.SLOW_PEER)
                    .isPresent();
            entry.dialAtMillis = now.steadyMillis() + (timedOut ? 0 : REDIAL_MILLIS);
            if (!entry.grounds.isEmpty()) {
                changed.accept(entry.row);
            }
        }
    }

    private void replace(Entry entry, MemberRow row) {
        serial += row.equals(entry.row) ? 0 : 1;
        entry.row = row;
    }

    private Optional<Entry> find(NodeId node) {
        return Optional.ofNullable(entries.get(node));
    }

    /** Returns whether the node has a row that follows its links. */
    public boolean follows(NodeId node) {
        return find(node)
                .filter(entry -> entry.row.presence() != Presence.BANNED)
                .isPresent();
    }

    private boolean isListed(NodeId node) {
        return find(node).filter(entry -> !entry.grounds.isEmpty()).isPresent();
    }

    /** Returns the members in the order of their ids. */
    public List<Listed> list(Clocks now) {
        return entries.values().stream()
                .filter(entry -> !entry.grounds.isEmpty())
                .map(entry -> new Listed(
                        entry.row,
                        entry.grounds,
                        entry.row.presence() == Presence.MISSING
                                && now.steadyMillis() - entry.changedAtMillis >= OVERDUE_MILLIS,
                        entry.cycleSeconds,
                        entry.differsSinceMillis <= now.steadyMillis() - DIFFERING_MILLIS))
                .toList();
    }

    /** Returns a number that grows whenever {@link #saved} changes. */
    public long serial() {
        return serial;
    }

    public byte[] saved() {
        ByteWriter out = new ByteWriter();
        entries.values().forEach(entry -> entry.row.write(out));
        return out.toArray();
    }

    /** Reads this node's own file up to any damage. Members that were linked at the last stop are missing until they are back. */
    public void restore(byte[] saved, Clocks now) {
        ByteReader in = new ByteReader(saved);
        while (in.remaining() > 0) {
            MemberRow row = MemberRow.read(in);
            if (in.failed()) {
                return;
            }
            entries.put(
                    row.node(),
                    new Entry(
                            row.presence() == Presence.LINKED
                                    ? row.becoming(Presence.MISSING, Optional.empty(), now.wallMillis())
                                    : row,
                            now.steadyMillis()));
        }
    }
}
