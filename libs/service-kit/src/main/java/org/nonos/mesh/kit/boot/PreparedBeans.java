package org.nonos.mesh.kit.boot;

import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.aot.AotDetector;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/**
 * Whether a start may take the bean definitions that {@link BeanPreparation} has put into the program. They were worked out for
 * the default settings; whoever sets something that may decide which beans exist gets the framework's usual, slower start.
 */
final class PreparedBeans {

    /** Our settings that beans depend on, with their defaults. */
    private static final Map<String, Boolean> SWITCHES = Map.of(
            "mesh.discovery.enabled", true,
            "mesh.gateway.enabled", true,
            "mesh.gossip.enabled", true,
            "mesh.routing.enabled", true,
            "mesh.state.enabled", true,
            "mesh.trust.enabled", true,
            "mesh.proof.groth16.enabled", false);

    /** The framework's settings, in any spelling, except for where settings lie and where the server listens. */
    private static final Pattern OF_THE_FRAMEWORK = Pattern.compile(
            "(?i)(?!spring[._]config[._]|server[._](address|port)$)((spring|springdoc|management|server)[._-].*|debug|trace)");

    /** Where the framework notes the version and the process id. */
    private static final String APPLICATION_INFO = "applicationInfo";

    private PreparedBeans() {}

    /** Tells the framework; to be called once all settings are known. */
    static void decide(Class<?> application, ConfigurableEnvironment environment) {
        boolean there = ClassUtils.isPresent(
                application.getName() + "__ApplicationContextInitializer", application.getClassLoader());
        SpringProperties.setFlag(AotDetector.AOT_ENABLED, there && fit(environment));
    }

    static boolean fit(ConfigurableEnvironment environment) {
        return SWITCHES.entrySet().stream()
                        .allMatch(it -> it.getValue()
                                .toString()
                                .equals(environment.getProperty(
                                        it.getKey(), it.getValue().toString())))
                && environment.getPropertySources().stream().noneMatch(PreparedBeans::setsTheFramework);
    }

    private static boolean setsTheFramework(PropertySource<?> source) {
        return source instanceof EnumerablePropertySource<?> written
                && !DefaultPropertiesPropertySource.hasMatchingName(source)
                && !source.getName().equals(APPLICATION_INFO)
                && Arrays.stream(written.getPropertyNames()).anyMatch(OF_THE_FRAMEWORK.asMatchPredicate());
    }
}
