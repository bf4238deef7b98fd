package org.nonos.mesh.apps.releases.service.follow;

import java.time.Duration;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Says how long open pages survive the switch of a followed site.
 *
 * @param previousAssets the previous version's hashed assets are served for this long after a switch; 0s turns that off, and also the assets of later versions
 */
@ConfigurationProperties("mesh.gateway")
public record PreviousSiteProperties(@DefaultValue("24h") Duration previousAssets) implements FeatureSettings {

    public PreviousSiteProperties {
        if (previousAssets.isNegative()) {
            throw new IllegalArgumentException("mesh.gateway.previous-assets must not be negative");
        }
    }
}
