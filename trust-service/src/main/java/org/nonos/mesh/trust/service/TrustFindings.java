package org.nonos.mesh.trust.service;

import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.trust.TrustState;
import org.nonos.mesh.trust.fee.Bill;
import org.nonos.mesh.trust.fee.FeeStatement;

/** The findings of the trust layer; {@code docs/reference/trust.md} lists them. */
final class TrustFindings {

    static final Finding DETACHED = Finding.warning(
            "TRUST-DETACHED",
            "Trust is not connected to the gateway, so it cannot observe the uptime of peers, or"
                    + " sign and exchange evidence about them.",
            "Start the gateway service, or check its log. Trust reconnects automatically.");

    static final Finding GOSSIP_AWAY = Finding.warning(
            "TRUST-GOSSIP-AWAY",
            "The gossip service does not answer, so trust evidence reaches other nodes only during"
                    + " periodic synchronisation.",
            "Start the gossip service, or check its log. Trust retries automatically.");

    static final Finding DISCOVERY_AWAY = Finding.info(
            "TRUST-DISCOVERY-AWAY",
            "The discovery service does not answer, so this node's beacon carries an outdated hash"
                    + " of its trust evidence.",
            "Start the discovery service, or check its log. Trust retries automatically.");

    static final Finding UNSIGNED = Finding.warning(
            "TRUST-UNSIGNED",
            "The gateway did not sign evidence, so new observations are not passed on yet.",
            "Check the gateway's log. The observations are kept, and trust retries automatically.");

    static final Finding OVERLOADED = Finding.warning(
            "TRUST-OVERLOADED",
            "Messages arrived faster than trust could process them, and some were dropped.",
            "If this continues, give the node more processor time or lower mesh.trust.limits.max-links.");

    static final Finding ISSUERS_FULL = Finding.info(
            "TRUST-ISSUERS-FULL",
            "The table of trust evidence is full, so evidence from the lowest-ranked nodes is not stored.",
            "If the mesh really has that many nodes, raise mesh.trust.limits.max-issuers. If"
                    + " somebody is flooding it with new identities, no action is needed.");

    static final Finding OWN_CONTRADICTED = Finding.critical(
            "TRUST-OWN-CONTRADICTED",
            "Evidence signed with this node's key contradicts itself, so other nodes distrust it.",
            "Make sure that no second node runs with a copy of this identity.");

    static final Finding UNREADABLE = Finding.warning(
            "TRUST-UNREADABLE",
            "Some stored observations or evidence could not be read at the start and are left out.",
            "Check the disk. The node fetches the evidence from other nodes again, but its own lost"
                    + " observations cannot be recovered.");

    static final Finding RINGS_UNAVAILABLE = Finding.warning(
            "TRUST-RINGS-UNAVAILABLE",
            "The native BLS12-381 library cannot be loaded, so this node cannot check proof keys or"
                    + " form the rings that anonymous receipts need.",
            "Run the node on a platform that the library supports. Its other functions are not affected.");

    static final Finding WALLET_AWAY = Finding.warning(
            "TRUST-WALLET-AWAY",
            "A bill is waiting because the wallet program, or the mint or payment node that it uses,"
                    + " does not answer.",
            "Start the wallet program that mesh.trust.settlement.desk points to, or check its log."
                    + " Trust retries automatically.");
    static final Finding BILL_OPEN = Finding.info(
            "TRUST-BILL-OPEN",
            "A peer has sent a bill that this node does not pay automatically.",
            "Run mesh fees to see the bill. If you do not pay it, you only lose priority at that"
                    + " peer once your credit there is used up.");

    private TrustFindings() {}

    static void update(Findings findings, FeeStatement fees) {
        findings.when(fees.walletAway(), WALLET_AWAY);
        findings.when(
                fees.bills().stream().anyMatch(bill -> bill.incoming() && bill.state() == Bill.State.OPEN), BILL_OPEN);
    }

    static void update(Findings findings, TrustState state) {
        findings.when(state.issuersFull(), ISSUERS_FULL);
        findings.when(state.ownContradicted(), OWN_CONTRADICTED);
        findings.when(state.unreadable() > 0, UNREADABLE);
        findings.when(state.rings().cold(), cold(state.rings().members()));
        findings.when(state.distrusted() > 0, distrusted(state.distrusted()));
    }

    private static Finding cold(int members) {
        return Finding.info(
                "TRUST-RING-COLD",
                "The ring (the group that hides who made an anonymous receipt) has " + Plurals.count(members, "member")
                        + ", but this node does not trust enough of them yet.",
                "No action is needed. This finding clears once this node trusts 16 members of the ring.");
    }

    private static Finding distrusted(int nodes) {
        return Finding.info(
                "TRUST-DISTRUSTED",
                Plurals.count(nodes, "node is", "nodes are")
                        + " distrusted because of behaviour that this node has observed, or because of bans or reports.",
                "No action is needed. Distrusted nodes are not used as relays, and their gossip has the"
                        + " lowest priority. Run mesh trust NODE to see the reasons.");
    }
}
