package org.nonos.mesh.gateway.service.attach;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.local.gateway.CertifyOnionKeysRequest;
import org.nonos.mesh.local.gateway.CertifyOnionKeysResponse;
import org.nonos.mesh.local.gateway.DeriveSecretRequest;
import org.nonos.mesh.local.gateway.DeriveSecretResponse;
import org.nonos.mesh.local.gateway.PinnedKeysRequest;
import org.nonos.mesh.local.gateway.PinnedKeysResponse;
import org.nonos.mesh.local.gateway.SignRequest;
import org.nonos.mesh.local.gateway.SignResponse;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;

/** Uses of the identity key that other layers may ask for. Link certificates and the post-quantum key are the gateway's own affair. */
public final class KeyService {

    private static final int MAX_MESSAGE_BYTES = 256 * 1024;

    /** The proof key, and the onion keys of one period. */
    private static final Predicate<String> SECRET_LABEL =
            Pattern.compile("proof-key|onion-key/[0-9]{1,12}").asMatchPredicate();

    private final IdentityKey key;
    private final HybridIdentity hybrid;
    /** Is kept for a caller that has given up on a busy machine, and asks again. */
    private @Nullable OnionKeyCertificate certificate;

    public KeyService(IdentityKey key, HybridIdentity hybrid) {
        this.key = key;
        this.hybrid = hybrid;
    }

    synchronized CertifyOnionKeysResponse certify(CertifyOnionKeysRequest request) {
        if (!hybrid.pinnable()) {
            return CertifyOnionKeysResponse.getDefaultInstance();
        }
        long period = Integer.toUnsignedLong(request.getPeriod());
        if (certificate == null || certificate.keys().period() != period) {
            certificate = OnionKeyCertificate.issue(key, hybrid.postQuantum(), period);
        }
        return CertifyOnionKeysResponse.newBuilder()
                .setCertificate(ByteString.copyFrom(certificate.encode()))
                .build();
    }

    PinnedKeysResponse pinnedKeys(PinnedKeysRequest request) {
        return PinnedKeysResponse.newBuilder()
                .addAllKeyHashes(request.getNodeIdsList().stream()
                        .map(node -> hybrid.expectedKey(NodeId.of(node.toByteArray()))
                                .map(hash -> ByteString.copyFrom(hash.toArray()))
                                .orElse(ByteString.EMPTY))
                        .toList())
                .build();
    }

    SignResponse sign(SignRequest request) throws StatusException {
        Optional<SignatureDomain> domain = SignatureDomain.ofLabel(request.getDomain());
        if (domain.isEmpty()
                || domain.get() == SignatureDomain.LINK_CERTIFICATE
                || domain.get() == SignatureDomain.EVENT_BATCH
                || domain.get() == SignatureDomain.ONION_KEY_CERTIFICATE) {
            throw Status.PERMISSION_DENIED
                    .withDescription("this node signs nothing for the domain that was named")
                    .asException();
        }
        if (request.getMessage().size() > MAX_MESSAGE_BYTES) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("a message to sign has at most " + MAX_MESSAGE_BYTES + " bytes")
                    .asException();
        }
        byte[] signature = key.sign(domain.get(), request.getMessage().toByteArray());
        return SignResponse.newBuilder()
                .setSignature(ByteString.copyFrom(signature))
                .build();
    }

    DeriveSecretResponse derive(DeriveSecretRequest request) throws StatusException {
        if (!SECRET_LABEL.test(request.getLabel())) {
            throw Status.PERMISSION_DENIED
                    .withDescription("this node derives no secret for the label that was named")
                    .asException();
        }
        return DeriveSecretResponse.newBuilder()
                .setSecret(ByteString.copyFrom(key.deriveSecret(request.getLabel())))
                .build();
    }
}
