package org.nonos.mesh.discovery;

/**
 * Discovery at one moment, for the operator.
 *
 * @param attached the gateway is there
 * @param known nodes in the table
 * @param domainNodes of these, heard by beacon
 * @param remembered peers kept for the next run
 * @param intervalMillis the beacon's interval now
 * @param sequence of the newest statement
 * @param lonelyMillis for how long there has been no link; 0 with one
 * @param signingFails the gateway does not sign
 * @param clockSuspect all others that were heard lately are of another time than ours
 * @param clockAheadMillis by how much ours then seems to be ahead, below 0 if behind; 0 if that cannot be told
 * @param identityElsewhere a statement with our key and a higher sequence was made while this node ran
 * @param hasForgotten others held a newer statement of this node's than its data folder did
 */
public record DiscoveryStatus(
        boolean attached,
        int known,
        int domainNodes,
        int links,
        int dialling,
        int remembered,
        long intervalMillis,
        long sequence,
        long lonelyMillis,
        boolean signingFails,
        boolean clockSuspect,
        long clockAheadMillis,
        boolean identityElsewhere,
        boolean hasForgotten,
        boolean portsVary) {}
