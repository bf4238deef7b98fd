package org.nonos.mesh.gateway.service.realm;

import java.util.Optional;
import org.nonos.mesh.gateway.realm.Member;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.link.LinkEnd;

/** Words what the operator should know about realm keys. */
public final class RealmFindings {

    private RealmFindings() {}

    /** @param reason must be {@linkplain LinkEnd#isAboutRealmKey about realm keys} */
    public static Finding mismatch(LinkEnd reason) {
        return switch (reason) {
            case REALM_KEY_NEEDED ->
                mismatch(
                        "This mesh needs a key: the other node is closed, and this node has no realm key.",
                        "Ask the mesh's operator for the key file, name it in mesh.realm-key-file or MESH_REALM_KEY_FILE, and start again.");
            case REALM_KEY_ABSENT ->
                mismatch(
                        "This mesh needs a key, and the other node has none.",
                        "If it belongs to your mesh, set its mesh.realm-key-file. To use another mesh, name a new folder with --data, and set no key file.");
            default ->
                mismatch(
                        "The keys differ: this node and the other have no realm key in common.",
                        "Compare the fingerprints that mesh status shows on both, and get the current key file from the mesh's operator. If you have removed the other node, nothing is wrong.");
        };
    }

    private static Finding mismatch(String sentence, String remedy) {
        return Finding.warning("GATEWAY-REALM-KEY-MISMATCH", sentence, remedy);
    }

    static void refresh(Findings findings, RealmView view, Optional<LinkEnd> lockedOut) {
        findings.when(lockedOut.isPresent(), mismatch(lockedOut.orElse(LinkEnd.REALM_KEYS_DIFFER)));
        findings.when(
                view.fileProblem().isPresent(),
                Finding.warning(
                        "GATEWAY-REALM-KEY-FILE",
                        view.fileProblem().orElse(""),
                        "Repair the file. The node reads it again within seconds."));
        long differing = view.count(Member.State.LACKING) + view.count(Member.State.EXTRA);
        findings.when(
                view.isChanging() && (lockedOut.isEmpty() || view.keys().size() > 1),
                Finding.info(
                        "GATEWAY-REALM-KEY-CHANGE",
                        "A change of the realm key is not finished, so holders of an old key may still connect.",
                        differing > 0
                                ? "Update the key files of the members that mesh status lists."
                                : "No known member lacks the first key, so remove the other keys from every key file."));
    }
}
