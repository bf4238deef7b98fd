package org.nonos.mesh.gateway.service.admin;

import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.gateway.service.LayersHealth;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.forwarding.ForwardingLoop;
import org.nonos.mesh.gateway.service.health.RuntimeCheck;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.web.AdminGuard;
import org.nonos.mesh.gateway.service.web.AdminRequests;
import org.nonos.mesh.gateway.service.web.AdminServer;
import org.nonos.mesh.gateway.service.web.AdminToken;
import org.nonos.mesh.gateway.service.web.AdminUrlFile;
import org.nonos.mesh.gateway.service.web.AnswerTable;
import org.nonos.mesh.gateway.service.web.ApiDescription;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.BodyBudget;
import org.nonos.mesh.gateway.service.web.EndMarkerFilter;
import org.nonos.mesh.gateway.service.web.IdempotencyFilter;
import org.nonos.mesh.gateway.service.web.LateDescription;
import org.nonos.mesh.gateway.service.web.LoginController;
import org.nonos.mesh.gateway.service.web.MetricsServer;
import org.nonos.mesh.gateway.service.web.ProblemHandler;
import org.nonos.mesh.gateway.service.web.PublishTokens;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.TraceFilter;
import org.nonos.mesh.gateway.service.web.capsule.UploadRoom;
import org.nonos.mesh.gateway.service.web.health.CriticalFindingLog;
import org.nonos.mesh.gateway.service.web.health.HealthController;
import org.nonos.mesh.gateway.service.web.health.HealthMetrics;
import org.nonos.mesh.gateway.service.web.health.HealthService;
import org.nonos.mesh.gateway.service.web.node.TrafficHistory;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.health.ServiceResources;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.trace.Tracing;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.FullyQualifiedAnnotationBeanNameGenerator;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.http.server.reactive.HttpHandler;
import reactor.core.publisher.Mono;

/** Wires the admin API. Its endpoints are found by their annotation. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
@ComponentScan(
        basePackages = {ApiEndpoint.GATEWAY_PACKAGE, ApiEndpoint.APPLICATIONS_PACKAGE},
        useDefaultFilters = false,
        includeFilters = @ComponentScan.Filter(ApiEndpoint.class),
        nameGenerator = FullyQualifiedAnnotationBeanNameGenerator.class)
public class GatewayWebConfiguration {

    @Bean
    AdminServer gatewayAdminServer(AdminProperties properties) {
        return new AdminServer(properties.adminBind(), properties.adminPort());
    }

    @Bean
    MetricsServer gatewayMetricsServer(
            MonitoringProperties properties,
            ObjectProvider<HttpHandler> admin,
            ObjectProvider<ReactorResourceFactory> threads) {
        return new MetricsServer(properties.metricsBind(), admin::getObject, threads::getObject);
    }

    @Bean
    AdminUrlFile gatewayAdminUrl(MeshProperties mesh, AdminProperties properties) {
        return new AdminUrlFile(mesh.folder(Layer.GATEWAY), properties.adminBind());
    }

    @Bean
    PublishTokens gatewayPublishTokens(
            IdentityCustody gatewayIdentity, SecureRandom gatewayRandom, LocalChannels channels) {
        return new PublishTokens(gatewayIdentity.folder().path(), gatewayRandom, channels.clock());
    }

    @Bean
    UploadRoom gatewayUploadRoom(LayerCalls layers) {
        return new UploadRoom(layers);
    }

    @Bean
    AdminGuard gatewayAdminGuard(
            AdminProperties properties,
            AdminToken gatewayAdminToken,
            PublishTokens publishTokens,
            AllowedHosts allowedHosts,
            Refusals gatewayRefusals) {
        Set<String> hosts = new HashSet<>(Set.of("127.0.0.1", "localhost", "::1", "0:0:0:0:0:0:0:1"));
        InetAddress bind = properties.adminBind();
        if (!bind.isAnyLocalAddress()) {
            hosts.add(bind.getHostAddress());
        }
        List<String> more = properties.adminHosts();
        more.forEach(host -> hosts.add(host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "")));
        return new AdminGuard(gatewayAdminToken, publishTokens, hosts, allowedHosts, gatewayRefusals::count);
    }

    @Bean
    AnswerTable gatewayAnswers(IdentityCustody gatewayIdentity, SecureRandom gatewayRandom, LocalChannels channels) {
        return new AnswerTable(
                () -> gatewayIdentity.folder().store(AnswerTable.FILE),
                gatewayIdentity.key().deriveSecret("idempotency"),
                gatewayRandom,
                channels.clock().check(),
                AnswerTable.Limits.DEFAULTS);
    }

    @Bean
    IdempotencyFilter gatewayIdempotencyFilter(AnswerTable answers) {
        return new IdempotencyFilter(answers);
    }

    @Bean
    BodyBudget gatewayBodyBudget(IdentityCustody gatewayIdentity) {
        return new BodyBudget(gatewayIdentity.folder().path());
    }

    @Bean
    TraceFilter gatewayTraceFilter(Tracing tracing) {
        return new TraceFilter(tracing);
    }

    @Bean
    EndMarkerFilter gatewayEndMarkerFilter() {
        return new EndMarkerFilter();
    }

    @Bean
    TrafficHistory gatewayTraffic(Links gatewayLinks, ForwardingLoop gatewayForwarding) {
        return new TrafficHistory(gatewayLinks, gatewayForwarding);
    }

    @Bean
    ProblemHandler gatewayProblems() {
        return new ProblemHandler();
    }

    @Bean
    AdminRequests gatewayRequests() {
        return new AdminRequests();
    }

    @Bean
    ApiDescription gatewayApiDescription() {
        return new ApiDescription();
    }

    @Bean
    static LateDescription gatewayLateDescription() {
        return new LateDescription();
    }

    @Bean
    ThisNode gatewayThisNode(MeshProperties mesh, IdentityCustody gatewayIdentity, LocalChannels channels) {

        return new ThisNode(
                gatewayIdentity.key().nodeId(),
                ServiceResources.version(),
                mesh.realm(),
                mesh.cycles(),
                channels.clock(),
                System.nanoTime());
    }

    @Bean
    LoginController gatewayLogin(AdminToken gatewayAdminToken) {
        return new LoginController(gatewayAdminToken);
    }

    @Bean
    HealthService gatewayHealth(LayerCalls calls, LayersHealth attachments, Optional<RuntimeCheck> runtime) {
        return new HealthService(calls, attachments, runtime.orElse(_ -> Mono.empty()));
    }

    @Bean
    HealthController gatewayHealthController(HealthService health) {
        return new HealthController(health);
    }

    @Bean
    CriticalFindingLog gatewayCriticalFindingLog(HealthService health) {
        return new CriticalFindingLog(health.recent());
    }

    @Bean
    HealthMetrics gatewayHealthMetrics(HealthService health, MeterRegistry registry) {
        return new HealthMetrics(health.recent(), registry);
    }

    /** Returns whether a bean of this type is a REST endpoint, which does no work before its first request. */
    public static boolean isEndpoint(Class<?> type) {
        return type.isAnnotationPresent(ApiEndpoint.class);
    }
}
