package org.nonos.mesh.tests.acceptance;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.kit.boot.MeshApplicationAccess;
import org.nonos.mesh.node.NodeApplication;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.context.reactive.StandardReactiveWebEnvironment;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.http.client.ReactorResourceFactory;

/** A whole node in this JVM, with real sockets and files. Such nodes share loaded classes, compiled code and the test's log. */
final class InProcessNode extends TestNode {

    private volatile @Nullable ConfigurableApplicationContext context;

    InProcessNode(int number, Path folder, List<String> settings) {
        super(number, folder, settings);
    }

    @Override
    void launch(List<String> arguments) {
        NodeFolder.make(folder());
        context = run(Stream.concat(Stream.of("--mesh.data-dir=" + folder()), arguments.stream())
                .toArray(String[]::new));
    }

    /** One at a time, since each start configures the JVM's logging. */
    private static synchronized ConfigurableApplicationContext run(String... arguments) {
        Map<String, Object> defaults = new HashMap<>(MeshApplicationAccess.nodeDefaults());
        defaults.put("logging.level.org.nonos.mesh", "warn");
        SpringApplication spring = new SpringApplication(NodeApplication.class);
        spring.setDefaultProperties(defaults);
        spring.setEnvironment(isolatedEnvironment());
        spring.setRegisterShutdownHook(false);
        spring.addInitializers((GenericApplicationContext beans) ->
                beans.registerBean(ReactorResourceFactory.class, InProcessNode::ownEventLoops));
        return spring.run(arguments);
    }

    /** The node would refuse a test's own property, such as mesh.seed, as an unknown setting. */
    private static StandardEnvironment isolatedEnvironment() {
        StandardEnvironment environment = new StandardReactiveWebEnvironment();
        environment.getPropertySources().remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        environment.getPropertySources().remove(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME);
        return environment;
    }

    /** By default they are global, and the first node to stop would end every node's admin server. */
    private static ReactorResourceFactory ownEventLoops() {
        ReactorResourceFactory resources = new ReactorResourceFactory();
        resources.setUseGlobalResources(false);
        resources.setShutdownQuietPeriod(Duration.ZERO);
        return resources;
    }

    <T> T bean(String name, Class<T> type) {
        return Objects.requireNonNull(context).getBean(name, type);
    }

    <T> List<T> beans(Class<T> type) {
        return List.copyOf(Objects.requireNonNull(context).getBeansOfType(type).values());
    }

    @Override
    void shutDown() {
        ConfigurableApplicationContext running = context;
        context = null;
        if (running != null) {
            running.close();
        }
    }

    @Override
    public boolean isReady() {
        return context != null && client().ready();
    }
}
