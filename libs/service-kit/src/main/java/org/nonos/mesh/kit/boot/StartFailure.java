package org.nonos.mesh.kit.boot;

import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.platform.file.WrongOwner;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.env.ConfigurableEnvironment;

/** Finds, in what a failed start threw, the one sentence that an operator needs. */
final class StartFailure {

    /** With its place not behind it yet. */
    private static final Pattern SETTING_FIRST = Pattern.compile("(mesh\\.[a-z0-9.-]++)(?! \\()(.*)", Pattern.DOTALL);

    /** SQLite, the zone store and the check of permissions report denied access without an exception that says so. */
    private static final Pattern ABOUT_ACCESS = Pattern.compile(
            Pattern.quote(StoreTrouble.READ_ONLY.sentence()) + "|chmod |AccessDenied|FileSystemException");

    /** A running node keeps several times as much free, and a start needs far less. */
    private static final long FULL_DISK_BYTES = 8L << 20;

    private StartFailure() {}

    /** Returns whether a service has failed to start on a full disk. Its manager should then try again, although it would not after a wrong setting. */
    static boolean mayPass(@Nullable ConfigurableEnvironment environment) {
        return environment != null
                && environment.containsProperty("SOVEREIGN_MESH_SUPERVISED")
                && DiskRoom.freeBytes(Path.of(environment.getProperty("mesh.data-dir", "")))
                                .orElse(Long.MAX_VALUE)
                        < FULL_DISK_BYTES;
    }

    /** Whether the operator can mend it, so that a stack trace would only be in the way. */
    static boolean isOperators(Throwable failure) {
        return causes(failure).stream()
                .anyMatch(cause -> cause instanceof OperatorError
                        || cause instanceof BindException
                        || cause instanceof java.net.BindException
                        || cause instanceof PortInUseException
                        || (cause instanceof IllegalArgumentException
                                && String.valueOf(cause.getMessage()).startsWith("mesh.")));
    }

    private static List<Throwable> causes(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        for (Throwable t = failure; t != null && causes.size() < 32; t = t.getCause()) {
            causes.add(t);
        }
        return causes;
    }

    /** @param environment tells where a setting was written; null when the start failed before there was one */
    static String sentence(Throwable failure, @Nullable ConfigurableEnvironment environment) {
        String plain = sentence(failure);
        String sentence = plain
                + wrongOwner(failure, plain, environment)
                        .map(cause -> (plain.endsWith(".") ? " " : ". ") + cause)
                        .orElse("");
        Matcher setting = SETTING_FIRST.matcher(sentence);
        return environment != null && setting.matches()
                ? setting.group(1) + place(environment, setting.group(1)) + setting.group(2)
                : sentence;
    }

    /** Examines the data folder if the failure is about access to something in it, and otherwise the file to which access was denied. */
    private static Optional<String> wrongOwner(
            Throwable failure, String sentence, @Nullable ConfigurableEnvironment environment) {
        List<Path> denied = causes(failure).stream()
                .filter(AccessDeniedException.class::isInstance)
                .map(cause -> Path.of(String.valueOf(((AccessDeniedException) cause).getFile())))
                .toList();
        boolean aboutAccess =
                !denied.isEmpty() || ABOUT_ACCESS.matcher(sentence).find();
        Optional<Path> home = Optional.ofNullable(environment)
                .filter(_ -> aboutAccess)
                .map(settings -> MeshProperties.home(settings.getProperty("mesh.data-dir", "")))
                .filter(folder -> sentence.contains(folder.toString()));
        return Stream.concat(home.stream(), denied.stream())
                .flatMap(path -> WrongOwner.explain(path).stream())
                .findFirst();
    }

    private static String place(ConfigurableEnvironment environment, String key) {
        if (!ConfigurationPropertyName.isValid(key)) {
            return "";
        }
        ConfigurationPropertyName name = ConfigurationPropertyName.of(key);
        for (var source : ConfigurationPropertySources.get(environment)) {
            ConfigurationProperty property = source.getConfigurationProperty(name);
            if (property != null) {
                return SettingPlace.of(property.getOrigin());
            }
        }
        return "";
    }

    static String sentence(Throwable failure) {
        List<Throwable> causes = causes(failure);
        for (Throwable cause : causes.reversed()) {
            if (cause instanceof OperatorError) {
                return String.valueOf(cause.getMessage());
            }
            if (cause instanceof PortInUseException taken) {
                return "port " + taken.getPort()
                        + " is taken by another program; stop that program, or set mesh.gateway.admin-port"
                        + " (server.port for a service other than the gateway)";
            }
        }
        String key = "";
        String unconverted = "";
        for (Throwable cause : causes) {
            if (cause instanceof BindException bind) {
                key = bind.getName().toString();
            }
            if (cause instanceof ConversionFailedException conversion) {
                unconverted = " cannot be \"" + conversion.getValue() + "\"; it must be "
                        + wanted(conversion.getTargetType().getType());
            }
        }
        Throwable root = causes.getLast();
        String text = String.valueOf(root.getMessage());
        if (!key.isEmpty() && !unconverted.isEmpty()) {
            return key + unconverted;
        }
        if (key.isEmpty() || text.contains(key)) {
            return text;
        }
        return root instanceof IllegalArgumentException && text.startsWith("mesh.") ? text : key + ": " + text;
    }

    private static String wanted(Class<?> type) {
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .map(value -> String.valueOf(value).toLowerCase(Locale.ROOT).replace('_', '-'))
                    .collect(Collectors.joining(", ", "one of ", ""));
        }
        if (type == Duration.class) {
            return "a time like 30s or 5m";
        }
        if (type == int.class || type == long.class) {
            return "a whole number up to " + (type == int.class ? Integer.MAX_VALUE : Long.MAX_VALUE);
        }
        return type == double.class ? "a number" : "a " + type.getSimpleName().toLowerCase(Locale.ROOT);
    }
}
