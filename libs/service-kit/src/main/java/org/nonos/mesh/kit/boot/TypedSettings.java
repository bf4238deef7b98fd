package org.nonos.mesh.kit.boot;

import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.kit.boot.ConfigurationKeys.Setting;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.settings.SettingValue;
import org.nonos.mesh.protocol.wire.Decoded;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Reads the values of {@code mesh.*} settings as {@link SettingValue} does, wherever they are given: in files, in the
 * environment, on the command line.
 */
public final class TypedSettings implements EnvironmentPostProcessor, Ordered {

    /** After all sources are there, before their names are checked. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 10;
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        ConfigurationKeys keys = ConfigurationKeys.onClassPath(application.getClassLoader());
        Optional<String> realmWithQuotes = realmAsWritten(environment).flatMap(SettingValue::nameWithQuotes);
        application.addInitializers(context -> RealmSpelling.resolve(context.getEnvironment(), realmWithQuotes));
        MutablePropertySources sources = environment.getPropertySources();
        for (PropertySource<?> source : List.copyOf(sources.stream().toList())) {
            if (source instanceof EnumerablePropertySource<?> written) {
                read(keys, written).ifPresent(read -> sources.replace(source.getName(), read));
            }
        }
    }

    private static Optional<String> realmAsWritten(ConfigurableEnvironment environment) {
        return Optional.ofNullable(new Binder(ConfigurationPropertySources.get(environment))
                .bind("mesh.realm", String.class)
                .orElse(null));
    }

    /** The source with its values as they are meant; empty when all are written so. */
    private static Optional<PropertySource<?>> read(ConfigurationKeys keys, EnumerablePropertySource<?> source) {
        boolean variables = source instanceof SystemEnvironmentPropertySource;
        Map<String, Object> values = new LinkedHashMap<>();
        boolean changed = false;
        for (String name : source.getPropertyNames()) {
            Object value = source.getProperty(name);
            Optional<Setting> setting = variables ? keys.variable(name) : keys.named(name);
            if (setting.isPresent() && value instanceof CharSequence written) {
                String meant = meant(setting.get(), source, name, written.toString());
                changed |= !meant.contentEquals(written) || meant.isEmpty();
                value = meant.isEmpty() && setting.get().kind().hasDefault() ? null : meant;
            }
            if (value != null) {
                values.put(name, value);
            }
        }
        return changed ? Optional.of(copy(source, values)) : Optional.empty();
    }

    private static String meant(Setting setting, PropertySource<?> source, String name, String written) {
        return switch (SettingValue.read(setting.key(), setting.kind(), written, Files::exists)) {
            case Decoded.Ok<String>(String meant) -> meant;
            case Decoded.Refused<String>(String code, String detail) ->
                throw new OperatorError(code, name + SettingPlace.of(source, name) + " " + detail);
        };
    }

    private static PropertySource<?> copy(EnumerablePropertySource<?> source, Map<String, Object> values) {
        if (source instanceof SystemEnvironmentPropertySource) {
            return new SystemEnvironmentPropertySource(source.getName(), values);
        }
        values.replaceAll((name, value) -> OriginTrackedValue.of(value, OriginLookup.getOrigin(source, name)));
        return new OriginTrackedMapPropertySource(source.getName(), values);
    }
}
