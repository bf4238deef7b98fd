package org.nonos.mesh.apps.hosting.service.browser;

import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** @param socksNamesForAll whether every client of the SOCKS port may use this node's names, whatever its account */
@ConfigurationProperties("mesh.gateway")
public record BrowserProperties(@DefaultValue("false") boolean socksNamesForAll) implements FeatureSettings {}
