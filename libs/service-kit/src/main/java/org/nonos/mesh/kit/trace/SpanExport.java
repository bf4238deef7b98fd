package org.nonos.mesh.kit.trace;

import io.micrometer.observation.ObservationRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.exporter.zipkin.ZipkinSpanExporter;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Map;
import org.nonos.mesh.kit.health.ServiceResources;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.SpanExporters;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.otlp.OtlpTracingAutoConfiguration;
import org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration;
import org.springframework.boot.zipkin.autoconfigure.ZipkinAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import zipkin2.reporter.BytesMessageSender;

/**
 * Runs Spring Boot's OpenTelemetry auto-configuration in a context of its own. Spring AOT fixes the beans of the main context
 * at build time, so every node would have to start them if they were there.
 */
final class SpanExport implements AutoCloseable {

    /** This timeout is longer than Zipkin's default of one second, with which a busy machine loses its first spans. */
    private static final String CONNECT_TIMEOUT = "10s";

    private final AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();

    // OpenTelemetry has deprecated its Zipkin exporter, but Zipkin and older versions of Jaeger do not accept OTLP.
    @SuppressWarnings({"deprecation", "removal"})
    SpanExport(TracingProperties settings, ConfigurableEnvironment node, ObservationRegistry registry) {
        beans.setEnvironment(environment(settings, node));
        beans.register(OpenTelemetrySdkAutoConfiguration.class, OpenTelemetryTracingAutoConfiguration.class);
        if (settings.usesZipkin()) {
            beans.register(ZipkinAutoConfiguration.class);
            beans.registerBean(
                    SpanExporter.class,
                    () -> ZipkinSpanExporter.builder()
                            .setSender(beans.getBean(BytesMessageSender.class))
                            .build());
        } else {
            beans.register(OtlpTracingAutoConfiguration.class);
        }
        beans.registerBean(
                SpanExporters.class,
                () -> SpanExporters.of(new ReportingExporter(
                        SpanExporter.composite(
                                beans.getBeansOfType(SpanExporter.class).values()),
                        settings.endpoint())));
        beans.refresh();
        registry.observationConfig()
                .observationHandler(
                        new SpanHandler(beans.getBean(OpenTelemetry.class).getTracer("org.nonos.mesh")));
    }

    private static ConfigurableEnvironment environment(TracingProperties settings, ConfigurableEnvironment node) {
        Map<String, Object> translated = Map.of(
                "management.tracing.sampling.probability",
                settings.sampleRate(),
                "management.tracing.export.zipkin.endpoint",
                settings.endpoint(),
                "management.tracing.export.zipkin.connect-timeout",
                CONNECT_TIMEOUT,
                "management.opentelemetry.tracing.export.otlp.endpoint",
                settings.endpoint(),
                "management.opentelemetry.tracing.export.otlp.transport",
                "http",
                "management.opentelemetry.tracing.export.schedule-delay",
                "1s");
        StandardEnvironment environment = new StandardEnvironment();
        node.getPropertySources().stream()
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .forEach(environment.getPropertySources()::addLast);
        environment.getPropertySources().addFirst(new MapPropertySource("mesh.tracing", translated));
        // These are defaults, so they come last. In a shared collector, names such as "gateway" are not unique.
        environment
                .getPropertySources()
                .addLast(new MapPropertySource(
                        "mesh.resource",
                        Map.of(
                                "management.opentelemetry.resource-attributes[service.namespace]",
                                "sovereign-mesh",
                                "management.opentelemetry.resource-attributes[service.version]",
                                ServiceResources.version())));
        return environment;
    }

    @Override
    public void close() {
        beans.close();
    }
}
