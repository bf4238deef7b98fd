package org.nonos.mesh.kit.boot;

import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.local.settings.GivenSettings;
import org.nonos.mesh.local.settings.SettingsCheckRequest;
import org.nonos.mesh.local.settings.SettingsGrpc;
import org.nonos.mesh.local.settings.SettingsVerdict;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.properties.ConfigurationPropertiesBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.boot.logging.DeferredLogs;
import org.springframework.boot.support.EnvironmentPostProcessorsFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.DefaultResourceLoader;

/** Shows the settings of this process, and reads them again as its next start would. A second JVM might not fit into a container's memory. */
final class SettingsService extends SettingsGrpc.SettingsImplBase {

    private static final String VARIABLE_PREFIX = "MESH_";

    private final ConfigurableApplicationContext context;
    private final List<String> layers;

    SettingsService(ConfigurableApplicationContext context, List<Layer> here) {
        this.context = context;
        this.layers = here.stream().map(Layer::id).toList();
    }

    private ConfigurationKeys keys() {
        return ConfigurationKeys.onClassPath(getClass().getClassLoader());
    }

    @Override
    public void given(Empty request, StreamObserver<GivenSettings> answer) {
        GivenSettings.Builder given = GivenSettings.newBuilder().addAllLayers(layers);
        for (String key : keys().all()) {
            String value = context.getEnvironment().getProperty(key, "");
            if (!value.isEmpty()) {
                given.putValues(key, value);
            }
        }
        answer.onNext(given.build());
        answer.onCompleted();
    }

    @Override
    public void check(SettingsCheckRequest request, StreamObserver<SettingsVerdict> answer) {
        SettingsVerdict.Builder verdict = SettingsVerdict.newBuilder()
                .addAllLayers(layers)
                .addAllKnownChanges(request.getChangesMap().keySet().stream()
                        .filter(keys()::knows)
                        .toList());
        ConfigurableEnvironment next = sourcesWith(request.getChangesMap());
        try {
            readFiles(next);
            IdleLines.check(keys(), next, verdict::addWarnings);
            bindAll(Binder.get(next));
        } catch (RuntimeException e) {
            verdict.setProblem(StartFailure.sentence(e, next));
        }
        answer.onNext(verdict.build());
        answer.onCompleted();
    }

    /** Returns what a start has before it reads any file. Keys override everything, as on the command line. */
    private ConfigurableEnvironment sourcesWith(Map<String, String> changes) {
        Map<String, Object> variables = new HashMap<>(System.getenv());
        Map<String, Object> changedKeys = new HashMap<>();
        changes.forEach((name, value) -> {
            if (name.startsWith(VARIABLE_PREFIX)) {
                variables.put(name, value);
            } else if (name.startsWith("mesh.") && !keys().isOfAbsentLayer(name)) {
                changedKeys.put(name, value);
            }
        });
        MutablePropertySources running = context.getEnvironment().getPropertySources();
        ConfigurableEnvironment next = new StandardEnvironment();
        MutablePropertySources sources = next.getPropertySources();
        if (!running.contains(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
            sources.remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        }
        sources.addLast(new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
        sources.addFirst(new SimpleCommandLinePropertySource(
                context.getBean(ApplicationArguments.class).getSourceArgs()));
        sources.addFirst(new MapPropertySource("changes", changedKeys));
        Optional.ofNullable(running.get(DefaultPropertiesPropertySource.NAME)).ifPresent(sources::addLast);
        ConfigurationPropertySources.attach(next);
        return next;
    }

    /** The application is never run, so the steps that they leave for its context do not happen. */
    private void readFiles(ConfigurableEnvironment next) {
        SpringApplication application =
                new SpringApplication(new DefaultResourceLoader(getClass().getClassLoader()));
        EnvironmentPostProcessorsFactory.fromSpringFactories(getClass().getClassLoader())
                .getEnvironmentPostProcessors(new DeferredLogs(), new DefaultBootstrapContext())
                .forEach(step -> step.postProcessEnvironment(next, application));
    }

    private void bindAll(Binder settings) {
        for (ConfigurationPropertiesBean bean :
                ConfigurationPropertiesBean.getAll(context).values()) {
            String prefix = bean.getAnnotation().prefix();
            if (prefix.equals("mesh") || prefix.startsWith("mesh.")) {
                settings.bindOrCreate(prefix, Bindable.of(bean.asBindTarget().getType()));
            }
        }
        SettingsRule.all().forEach(rule -> rule.check(settings));
    }
}
