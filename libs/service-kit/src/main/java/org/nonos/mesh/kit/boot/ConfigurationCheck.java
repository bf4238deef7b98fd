package org.nonos.mesh.kit.boot;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.text.Quotes;
import org.slf4j.LoggerFactory;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Refuses to start with a {@code mesh.*} setting that does not exist, and with one of ours under a name that the node does
 * not read: a slip must not quietly mean the default. The environment and the JVM's properties may hold names of others
 * that begin alike, so there only a name close to one of ours is refused.
 */
public final class ConfigurationCheck implements EnvironmentPostProcessor, Ordered {

    private static final int TYPO_EDITS = 2;
    private static final int NEAR_EDITS = 4;

    /** Read by libraries of ours from the JVM's properties, and no settings. */
    private static final Set<String> JVM_PROPERTIES = Set.of("mesh.native-dir", "mesh.node-jar");

    /** What shells, compose files and Dockerfiles write before a variable, whose name then reads as part of the value. */
    private static final Pattern BEFORE_NAME = Pattern.compile("(?i)export|set|setx|env|declare|-");

    private static final Pattern NAME_AT_START =
            Pattern.compile("[\\s" + Quotes.ANY + "]*([\\w.-]+)" + Quotes.ANY + "?\\s*[=:].*", Pattern.DOTALL);

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        ConfigurationKeys keys = ConfigurationKeys.onClassPath(application.getClassLoader());
        for (PropertySource<?> source : environment.getPropertySources()) {
            // The defaults are the program's own, so they cannot contain an operator's mistake.
            if (source instanceof EnumerablePropertySource<?> written
                    && !DefaultPropertiesPropertySource.hasMatchingName(source)) {
                for (String name : written.getPropertyNames()) {
                    if (source instanceof SystemEnvironmentPropertySource) {
                        checkVariable(keys, name);
                    } else if (name.toLowerCase(Locale.ROOT).startsWith("mesh.")) {
                        checkOurs(keys, written, name);
                    } else if (!source.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)) {
                        checkOther(keys, environment, written, name);
                    }
                }
            }
        }
        // The log is set up only after this step.
        IdleLines.check(
                keys,
                environment,
                sentence -> application.addInitializers(
                        _ -> LoggerFactory.getLogger(ConfigurationCheck.class).warn("{}", sentence)));
    }

    private static void checkVariable(ConfigurationKeys keys, String name) {
        if (name.startsWith("MESH_") && keys.variable(name).isEmpty()) {
            keys.nearest(name, TYPO_EDITS).ifPresent(meant -> {
                throw unknown(name, "", meant);
            });
        }
    }

    private static void checkOurs(ConfigurationKeys keys, PropertySource<?> source, String name) {
        String place = SettingPlace.of(source, name);
        boolean known = keys.named(name).isPresent()
                || JVM_PROPERTIES.contains(name)
                // One file may serve the six services of a node.
                || SettingPlace.isInFile(source, name) && keys.isOfAbsentLayer(name);
        if (!known) {
            throw unknown(name, place, keys.nearest(name, NEAR_EDITS).orElse(""));
        }
    }

    /** Names of the framework, of libraries and of the operator's own placeholders are fine. */
    private static void checkOther(
            ConfigurationKeys keys, ConfigurableEnvironment environment, PropertySource<?> source, String name) {
        String value = String.valueOf(source.getProperty(name));
        Matcher behind = NAME_AT_START.matcher(value);
        String written = BEFORE_NAME.matcher(name).matches() && behind.matches() ? behind.group(1) : name;
        Optional<String> meant = keys.meant(written, TYPO_EDITS);
        if (meant.isPresent() && !isPlaceholder(environment, name)) {
            throw unknown(written, SettingPlace.of(source, name), meant.get());
        }
    }

    static boolean isPlaceholder(ConfigurableEnvironment environment, String name) {
        return environment.getPropertySources().stream()
                .filter(EnumerablePropertySource.class::isInstance)
                .map(EnumerablePropertySource.class::cast)
                .anyMatch(source -> Arrays.stream(source.getPropertyNames())
                        .anyMatch(key -> String.valueOf(source.getProperty(key)).contains("${" + name)));
    }

    private static OperatorError unknown(String name, String place, String nearest) {
        // The nearest name is that of the realm, which would make the key the name of an open mesh.
        String meant = name.matches("(?i).*realm.?(key|secret|password).*") ? RealmKeys.SETTING : nearest;
        return new OperatorError(
                "unknown-setting",
                "there is no setting " + name + place
                        + (meant.isEmpty() ? "; docs/reference lists them" : "; did you mean " + meant + "?"));
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 1;
    }
}
