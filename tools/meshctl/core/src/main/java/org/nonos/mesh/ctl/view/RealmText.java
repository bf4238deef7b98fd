package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.RealmJson;
import org.nonos.mesh.admin.node.RealmMemberJson;
import org.nonos.mesh.admin.peer.LinkJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.text.Plurals;

/** Words what commands say about a closed mesh. */
public final class RealmText {

    public static final String PUBLISH_NOTICE =
            "the mesh is closed: every node with its realm key can read a capsule, now or later, and a capsule carries this node's name";

    private RealmText() {}

    /** Returns false for a publish token, which may not ask. */
    public static boolean isClosed(NodeClient client) {
        try {
            return client.send(NodeApi.realm()).closed();
        } catch (NodeRefusal e) {
            return false;
        }
    }

    /** Says that an invitation or ticket is not enough to get in. */
    public static void noteKeyNeeded(NodeClient client, String what) {
        if (isClosed(client)) {
            System.err.println("note: the mesh is closed, so the other node also needs the realm key, which this "
                    + what + " does not contain");
        }
    }

    /** Says that the command reaches beyond a closed mesh. */
    public static void warnOutside(NodeClient client, String clause) {
        if (isClosed(client)) {
            System.err.println("warning: the mesh is closed, but " + clause);
        }
    }

    /** @throws CtlFailure with status 77 if a realm key is why there is no link */
    public static void refuseIfLockedOut(LinkJson link) {
        if (LinkEnd.ofCode(link.reason()).isAboutRealmKey()) {
            throw new CtlFailure(ExitCode.DENIED, link.sentence() + " " + link.remedy());
        }
    }

    /** Returns the cause and the remedy if a realm key keeps the node out of its mesh. */
    public static Optional<String> lockedOut(NodeClient client) {
        try {
            return client.send(NodeApi.status()).layers().stream()
                    .flatMap(it -> it.findings().stream())
                    .filter(it -> it.code().equals("GATEWAY-REALM-KEY-MISMATCH"))
                    .map(it -> it.sentence() + " " + it.remedy())
                    .findFirst();
        } catch (CtlFailure _) {
            return Optional.empty();
        }
    }

    /** Prints the keys of a closed node, and each member whose keys differ. */
    public static void print(RealmJson realm, NodeNames names, PrintStream out) {
        List<RealmMemberJson> admitted = realm.members().stream()
                .filter(it -> it.knownState() != RealmMemberJson.State.EXCLUDED)
                .toList();
        for (String key : realm.keys()) {
            out.println("key       " + key + (key.equals(realm.keys().getFirst()) ? ", preferred" : ", accepted")
                    + "; held by "
                    + admitted.stream().filter(it -> it.keys().contains(key)).count() + " of "
                    + Plurals.count(admitted.size(), "other member"));
        }
        List<RealmMemberJson> differing = realm.members().stream()
                .filter(it -> it.knownState() != RealmMemberJson.State.CURRENT)
                .toList();
        if (!differing.isEmpty()) {
            Table table = new Table("MEMBER", "STATE", "KEYS", "CONTACT");
            differing.forEach(it -> table.row(
                    names.orAddress(it.node()),
                    state(it, realm.keys().getFirst()),
                    String.join(" ", it.keys()),
                    contact(it)));
            table.print(out, "");
        }
        if (!realm.complete()) {
            out.println("The table of members is full, so some members may be missing here.");
        }
    }

    private static String state(RealmMemberJson member, String preferred) {
        return switch (member.knownState()) {
            case LACKING -> "lacks " + preferred;
            case EXTRA -> "accepts another key";
            default -> member.state();
        };
    }

    private static String contact(RealmMemberJson member) {
        Long reported = member.reportedAtMillis();
        return member.linked() || reported == null ? "linked now" : "reported its keys on " + ZoneText.time(reported);
    }
}
