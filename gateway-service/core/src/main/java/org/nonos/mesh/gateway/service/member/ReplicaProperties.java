package org.nonos.mesh.gateway.service.member;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Says where a pod of a StatefulSet learns whether it is being scaled away.
 *
 * @param scaleUrl is the StatefulSet's subresource {@code scale} at the Kubernetes API; if it is empty, the node asks nothing
 * @param pod is the pod's name, which ends in its ordinal
 * @param accountDir holds the service account's {@code token} and the cluster's {@code ca.crt}
 */
@ConfigurationProperties("mesh.gateway.replica")
public record ReplicaProperties(
        @DefaultValue("") String scaleUrl,
        @DefaultValue("") String pod,
        @DefaultValue("/run/secrets/scale") Path accountDir)
        implements FeatureSettings {
    private static final Pattern POD = Pattern.compile(".+-[0-9]{1,9}");

    public ReplicaProperties {
        if (!scaleUrl.isEmpty() && !scaleUrl.startsWith("https://")) {
            throw new IllegalArgumentException(
                    "mesh.gateway.replica.scale-url must begin with https://, because the request carries a token");
        }
        if (!scaleUrl.isEmpty() && !POD.matcher(pod).matches()) {
            throw new IllegalArgumentException(
                    "mesh.gateway.replica.pod must end in the pod's ordinal, like mesh-2, but is \"" + pod + "\"");
        }
    }

    int ordinal() {
        return Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    }
}
