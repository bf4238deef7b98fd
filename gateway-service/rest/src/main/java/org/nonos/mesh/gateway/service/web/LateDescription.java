package org.nonos.mesh.gateway.service.web;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springdoc.api.AbstractOpenApiResource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Has springdoc's beans made when the OpenAPI description is first asked for, which on most nodes is never. */
public final class LateDescription implements BeanFactoryPostProcessor {

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        List<String> late = Arrays.stream(beans.getBeanDefinitionNames())
                .filter(name -> isSpringdocs(beans.getType(name, false)))
                .toList();
        late.forEach(name -> beans.getBeanDefinition(name).setLazyInit(true));
        // Some of them work by registering themselves elsewhere, so nobody would ask for them.
        List<String> resources = List.of(beans.getBeanNamesForType(AbstractOpenApiResource.class, true, false));
        String[] others =
                late.stream().filter(name -> !resources.contains(name)).toArray(String[]::new);
        resources.forEach(name -> beans.getBeanDefinition(name).setDependsOn(others));
    }

    private static boolean isSpringdocs(@Nullable Class<?> type) {
        return type != null && type.getName().startsWith("org.springdoc.");
    }
}
