package org.nonos.mesh.node;

import java.util.List;
import org.nonos.mesh.gateway.service.admin.GatewayWebConfiguration;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Trims a node that runs for one command. It has no metrics of the JVM or the machine, and creates endpoints and the framework's
 * beans when they are first used. Our other beans may start work when they are created, so they are not deferred.
 */
final class CommandBeans implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final List<String> UNUSED_TYPES = List.of(
            // This one searches all methods for an annotation that we do not use, as CommandBeansTest checks.
            "org.springframework.context.event.EventListenerMethodProcessor",
            "io.micrometer.core.instrument.binder.",
            "org.springframework.boot.micrometer.metrics.startup.",
            "org.springframework.boot.micrometer.metrics.system.");

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (Boolean.getBoolean("node.for-command")) {
            context.addBeanFactoryPostProcessor(CommandBeans::removeUnused);
            context.getBeanFactory().registerSingleton("commandEagerBeans", (LazyInitializationExcludeFilter)
                    (_, _, type) -> !mayWait(type));
            context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
        }
    }

    private static boolean mayWait(Class<?> type) {
        return type.getName().startsWith("org.spring") || GatewayWebConfiguration.isEndpoint(type);
    }

    private static void removeUnused(ConfigurableListableBeanFactory beans) {
        for (String name : beans.getBeanDefinitionNames()) {
            String type =
                    beans.getBeanDefinition(name).getResolvableType().toClass().getName();
            if (UNUSED_TYPES.stream().anyMatch(type::startsWith)) {
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
            }
        }
    }
}
