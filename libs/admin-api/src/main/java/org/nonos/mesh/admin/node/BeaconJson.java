package org.nonos.mesh.admin.node;

import java.util.List;

/**
 * Describes a beacon whose signature this node has verified.
 *
 * @param identityKey is the Ed25519 public key in hexadecimal
 * @param storageClass n means about 2^n MiB
 * @param bandwidthClass n means about 2^n kbit/s, and 0 that the sender has not measured any
 * @param claimedScore is the trust score that the sender claims, which decides nothing here
 * @param issuedAtMillis is by the sender's clock
 */
public record BeaconJson(
        String onionAddress,
        String identityKey,
        List<String> endpoints,
        List<String> capabilities,
        int storageClass,
        int bandwidthClass,
        double claimedScore,
        long sequence,
        long issuedAtMillis,
        long lifetimeSeconds) {}
