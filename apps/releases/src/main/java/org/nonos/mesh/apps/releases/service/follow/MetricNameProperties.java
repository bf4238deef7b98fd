package org.nonos.mesh.apps.releases.service.follow;

import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** @param metricsShowNames whether the metrics, which need no token, have the names of labels and members instead of pseudonyms */
@ConfigurationProperties("mesh.gateway")
public record MetricNameProperties(@DefaultValue("false") boolean metricsShowNames) implements FeatureSettings {}
