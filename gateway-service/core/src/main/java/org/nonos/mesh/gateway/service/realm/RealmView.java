package org.nonos.mesh.gateway.service.realm;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gateway.realm.Member;

/**
 * Shows this node's realm keys and those of the other members at one moment.
 *
 * @param keys are fingerprints, with the preferred one first; an open mesh has none
 * @param complete is false if the roster is full
 */
public record RealmView(List<String> keys, List<Member> members, boolean complete, Optional<String> fileProblem) {

    static final RealmView OPEN = new RealmView(List.of(), List.of(), true, Optional.empty());

    long count(Member.State state) {
        return members.stream().filter(it -> it.state(keys) == state).count();
    }

    /** Returns whether a change of key is unfinished on this node or on another member. */
    boolean isChanging() {
        return keys.size() > 1 || count(Member.State.LACKING) + count(Member.State.EXTRA) > 0;
    }

    /** Returns the members that share a key with this node. */
    public List<Member> admitted() {
        return members.stream()
                .filter(it -> it.state(keys) != Member.State.EXCLUDED)
                .toList();
    }
}
