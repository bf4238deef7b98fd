package org.nonos.mesh.node;

import java.util.List;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Leaves out of a node that runs for one command what only monitoring needs: the metrics of the JVM and of the machine. */
final class CommandBeans implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final List<String> UNUSED_PACKAGES = List.of(
            "io.micrometer.core.instrument.binder.",
            "org.springframework.boot.micrometer.metrics.autoconfigure.jvm.",
            "org.springframework.boot.micrometer.metrics.autoconfigure.task.",
            "org.springframework.boot.micrometer.metrics.autoconfigure.ssl.",
            "org.springframework.boot.micrometer.metrics.startup.",
            "org.springframework.boot.micrometer.metrics.system.");

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (Boolean.getBoolean("node.for-command")) {
            context.addBeanFactoryPostProcessor(CommandBeans::removeUnused);
        }
    }

    private static void removeUnused(ConfigurableListableBeanFactory beans) {
        for (String name : beans.getBeanDefinitionNames()) {
            String type =
                    beans.getBeanDefinition(name).getResolvableType().toClass().getName();
            if (UNUSED_PACKAGES.stream().anyMatch(type::startsWith)) {
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
            }
        }
    }
}
