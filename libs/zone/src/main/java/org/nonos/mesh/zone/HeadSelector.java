package org.nonos.mesh.zone;

import java.util.Optional;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The reader's rule against rollback, for one lookup: the highest head ever seen counts, even if it is expired or withdrawn and
 * a lower one is not. The caller stores {@link #highest} before it uses {@link #content}. Not thread-safe.
 */
public final class HeadSelector {

    private final ZoneLink link;
    private final Realm realm;
    private Optional<ZoneHead> highest;
    private boolean confirmed;
    private boolean sawFutureHead;

    /** @param stored the highest head of earlier lookups of this zone in this realm */
    public HeadSelector(ZoneLink link, Realm realm, Optional<ZoneHead> stored) {
        this.link = link;
        this.realm = realm;
        this.highest = stored;
        if (stored.isPresent() && !belongs(stored.get())) {
            throw new IllegalArgumentException("the stored head belongs to another zone or realm");
        }
    }

    /** Takes one answer, and returns whether it replaced {@link #highest}. */
    public boolean offer(ZoneHead head, long nowMillis) {
        if (!belongs(head)) {
            return false;
        }
        int order = highest.map(head::compareTo).orElse(1);
        if (order > 0 && head.isPostdated(nowMillis)) {
            sawFutureHead = true;
            return false;
        }
        if (order >= 0) {
            highest = Optional.of(head);
            confirmed = true;
        }
        return order > 0;
    }

    private boolean belongs(ZoneHead head) {
        return head.zone().equals(link.address().id()) && head.isIn(realm);
    }

    public Optional<ZoneHead> highest() {
        return highest;
    }

    /** False while no answer is as high as the stored head. */
    public boolean isConfirmed() {
        return confirmed;
    }

    /**
     * The content to use, or {@code unreachable}, {@code future-head}, {@code outdated}, {@code withdrawn}, {@code expired}, or a
     * refusal of {@link ZoneHead#open}. After {@code expired}, a reader who accepts stale content may open {@link #highest}.
     */
    public Decoded<ZoneContent> content(long nowMillis) {
        if (highest.isEmpty()) {
            return sawFutureHead
                    ? Decoded.refused(
                            ZoneRefusal.FUTURE_HEAD.code(),
                            "the zone is dated in the future; check this computer's clock and the owner's")
                    : Decoded.refused(
                            ZoneRefusal.UNREACHABLE.code(),
                            "no node that has this zone could be reached; try again when its owner or a mirror is online");
        }
        ZoneHead head = highest.get();
        if (head.version().compareTo(link.min()) < 0) {
            return Decoded.refused(
                    ZoneRefusal.OUTDATED.code(),
                    "the link needs version " + link.min() + ", but only " + head.version()
                            + " was found; try again later");
        }
        if (head.isWithdrawn()) {
            return Decoded.refused(
                    ZoneRefusal.WITHDRAWN.code(), "the owner has withdrawn this link; ask for a new one");
        }
        return nowMillis < head.expiresAtMillis()
                ? head.open(link.address())
                : Decoded.refused(
                        ZoneRefusal.EXPIRED.code(),
                        "the link has expired, and no renewal was found; ask its owner to start her node, which renews labels, or to share the files again");
    }
}
