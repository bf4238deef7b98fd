package org.nonos.mesh.gateway.member;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.protocol.link.About;

/**
 * Lets each end of a link describe itself once, so that a peer cannot cause work by repeating itself. It is safe for all threads.
 *
 * @param <L> identifies a link
 */
public final class AboutExchange<L> {
    private final About own;
    private final Set<L> told = ConcurrentHashMap.newKeySet();
    private final Map<L, About> heard = new ConcurrentHashMap<>();

    public AboutExchange(long cycleSeconds, String release) {
        this.own = new About(cycleSeconds, release);
    }

    public long ownCycleSeconds() {
        return own.cycleSeconds();
    }

    /** Returns the payload that describes this node, unless that link has had it. */
    public Optional<byte[]> tell(L link) {
        return told.add(link) ? Optional.of(own.encode()) : Optional.empty();
    }

    /** Returns what the peer says, if it is well-formed and the first on that link. */
    public Optional<About> receive(L link, byte[] payload) {
        return About.decode(payload).asOptional().filter(about -> heard.putIfAbsent(link, about) == null);
    }

    public Optional<About> heardOn(L link) {
        return Optional.ofNullable(heard.get(link));
    }

    public void forget(L link) {
        told.remove(link);
        heard.remove(link);
    }
}
