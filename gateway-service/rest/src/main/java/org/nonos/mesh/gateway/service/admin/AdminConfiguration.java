package org.nonos.mesh.gateway.service.admin;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.gateway.realm.RealmGate;
import org.nonos.mesh.gateway.service.GatewayProperties;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.proof.EvidenceGuard;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.proof.ProofProperties;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.web.AdminToken;
import org.nonos.mesh.gateway.service.web.TokenFileWatch;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.local.LocalProperties;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The admin API as a feature: its settings and tokens, and its server where the process has one. */
@GatewayFeature
@EnableConfigurationProperties({
    AdminProperties.class,
    ProofProperties.class,
    TokenProperties.class,
    MonitoringProperties.class
})
@Import(GatewayWebConfiguration.class)
public class AdminConfiguration {

    /** After the identity: the folder is then locked and checked. */
    @Bean
    AdminToken gatewayAdminToken(
            IdentityCustody gatewayIdentity, TokenProperties supplied, SecureRandom gatewayRandom) {
        return AdminToken.open(
                gatewayIdentity.folder().path(), supplied.adminTokenFile(), supplied.readTokenFile(), gatewayRandom);
    }

    @Bean(initMethod = "start")
    TokenFileWatch gatewayTokenFileWatch(AdminToken gatewayAdminToken) {
        return new TokenFileWatch(gatewayAdminToken);
    }

    /** After the tokens, which are then on the disk. */
    @Bean
    SecretGuard gatewaySecretGuard(
            AdminToken gatewayAdminToken,
            MeshProperties mesh,
            GatewayProperties properties,
            LocalProperties local,
            RealmGate gatewayGate,
            List<FeatureSettings> features,
            SecureRandom gatewayRandom) {
        Map<Path, String> files = new HashMap<>();
        KnownSecrets.DATA_FOLDER_FILES.forEach(
                (name, kind) -> files.put(mesh.home().resolve(name), kind));
        Optional.ofNullable(properties.passphraseFile()).ifPresent(it -> files.put(it, "this node's passphrase"));
        Optional.ofNullable(local.tokenFile()).ifPresent(it -> files.put(it, "this node's local token"));
        features.forEach(feature -> files.putAll(feature.secretFiles()));
        return SecretGuard.of(files, gatewayGate::keys, gatewayAdminToken::asFiles, gatewayRandom);
    }

    @Bean
    ProofPolicy gatewayProofPolicy(ProofProperties properties) {
        return new ProofPolicy(properties);
    }

    @Bean
    RequirementGuard gatewayRequirementGuard(LayerCalls layers, ProofPolicy policy) {
        return new RequirementGuard(layers, policy);
    }

    @Bean
    EvidenceGuard gatewayEvidenceGuard(
            RequirementGuard requirements, MeshProperties mesh, IdentityCustody gatewayIdentity) {
        return new EvidenceGuard(
                requirements,
                RealmTag.of(mesh.meshRealm()),
                gatewayIdentity.key().nodeId());
    }

    @Bean
    FindingSource gatewayPeerCountFindings(MonitoringProperties properties, Links gatewayLinks) {
        int wanted = properties.healthMinPeers();
        return findings -> findings.when(
                gatewayLinks.all().size() < wanted,
                Finding.critical(
                        "GATEWAY-TOO-FEW-PEERS",
                        "This node has fewer peers than the " + wanted
                                + " that mesh.gateway.health-min-peers requires.",
                        "Run mesh peers members to see who is missing, and mesh doctor to find out why."));
    }

    @Bean
    FindingSource gatewayAdminFindings(AdminProperties properties) {
        return findings -> findings.when(
                properties.adminBeyondLoopback() && !properties.adminNetworkTrusted(),
                Finding.warning(
                        "GATEWAY-ADMIN-BEYOND-LOOPBACK",
                        "The admin API accepts connections from other machines, and it does not encrypt them.",
                        "Set mesh.gateway.admin-address to 127.0.0.1. If a firewall or the container network already keeps strangers out, set mesh.gateway.admin-network-trusted to true."));
    }
}
