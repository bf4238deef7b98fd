package org.nonos.mesh.gateway.service.member;

import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** @param replica whether the members retire this node once it has stayed stopped for ten minutes */
@ConfigurationProperties("mesh.gateway")
public record MemberProperties(@DefaultValue("false") boolean replica) implements FeatureSettings {}
