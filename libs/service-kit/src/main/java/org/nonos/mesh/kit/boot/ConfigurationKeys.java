package org.nonos.mesh.kit.boot;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.settings.SettingValue;
import org.nonos.mesh.protocol.text.Spelling;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The {@code mesh.*} settings that exist, read from the metadata that the compiler wrote beside each layer's
 * properties. So a setting needs no second list, and a mistyped one is caught at start.
 */
public final class ConfigurationKeys {

    private static final String METADATA = "META-INF/spring-configuration-metadata.json";
    private static final String ANY = ".*";
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]$");
    private static final Pattern VARIABLE_INDEX = Pattern.compile("(_\\d+)+_?$");

    /** A setting that exists, and what it takes. */
    record Setting(String key, SettingValue.Kind kind) {}

    /** A setting's key in the forms that names are compared with; of a map, the key before ".*". */
    private record Spellings(Setting setting, ConfigurationPropertyName name, String variable, String parted) {

        static Spellings of(Setting setting) {
            String key = setting.key();
            String name = key.endsWith(ANY) ? key.substring(0, key.length() - ANY.length()) : key;
            String capitals = name.toUpperCase(Locale.ROOT).replace('.', '_');
            return new Spellings(
                    setting, ConfigurationPropertyName.of(name), capitals.replace("-", ""), capitals.replace('-', '_'));
        }

        boolean isNamed(ConfigurationPropertyName other) {
            return setting.key().endsWith(ANY) ? name.isAncestorOf(other) : name.equals(other);
        }

        boolean isSetBy(String other) {
            return setting.key().endsWith(ANY)
                    ? other.startsWith(variable + "_")
                    : other.equals(variable) || other.equals(parted);
        }
    }

    private record Known(ClassLoader loader, ConfigurationKeys keys) {}

    private static volatile @Nullable Known lastRead;

    private final TreeMap<String, Setting> settings = new TreeMap<>();
    private final List<Spellings> spellings;
    private final Set<String> others;

    /**
     * @param types the settings' Java types by key; a key of a map ends in ".*"
     * @param others settings of the framework and of libraries
     */
    ConfigurationKeys(Map<String, String> types, Set<String> others) {
        types.forEach((key, type) -> settings.put(key, new Setting(key, SettingValue.Kind.of(key, type))));
        this.spellings = settings.values().stream().map(Spellings::of).toList();
        this.others = others;
    }

    /** Everything on the class path. Read once for a loader: a start asks several times, and the framework has thousands. */
    public static ConfigurationKeys onClassPath(ClassLoader loader) {
        Known known = lastRead;
        if (known == null || !known.loader().equals(loader)) {
            known = new Known(loader, read(loader));
            lastRead = known;
        }
        return known.keys();
    }

    private static ConfigurationKeys read(ClassLoader loader) {
        Map<String, String> types = new TreeMap<>();
        Set<String> others = new HashSet<>();
        // Switches that conditions read, not properties records.
        types.put("mesh.layers", "java.util.List");
        types.put(DeploymentSettings.KEY, "java.nio.file.Path");
        for (Layer layer : Layer.values()) {
            types.put("mesh." + layer.id() + ".enabled", "java.lang.Boolean");
        }
        try {
            ObjectMapper json = new ObjectMapper();
            Enumeration<URL> files = loader.getResources(METADATA);
            while (files.hasMoreElements()) {
                try (InputStream in = files.nextElement().openStream()) {
                    for (JsonNode property : json.readTree(in).path("properties")) {
                        String name = property.path("name").asString("");
                        String type = property.path("type").asString("");
                        if (name.startsWith("mesh.")) {
                            types.put(type.startsWith("java.util.Map") ? name + ANY : name, type);
                        } else {
                            others.add(name);
                        }
                    }
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException("the configuration metadata on the class path cannot be read", e);
        }
        return new ConfigurationKeys(types, others);
    }

    public Collection<String> all() {
        return Collections.unmodifiableCollection(settings.keySet());
    }

    /** Whether a key, in any of the spellings that Spring allows, is one of ours. */
    public boolean knows(String key) {
        return named(key).isPresent() || variable(key).isPresent();
    }

    /** The setting that a file or a command line calls so. */
    Optional<Setting> named(String name) {
        ConfigurationPropertyName key =
                ConfigurationPropertyName.adapt(INDEX.matcher(name).replaceAll(""), '.');
        return first(known -> known.isNamed(key));
    }

    /** Whether the name belongs to a layer that this process does not run, or to the proof library if it has none. */
    boolean isOfAbsentLayer(String name) {
        return Stream.concat(Arrays.stream(Layer.values()).map(Layer::id), Stream.of("proof"))
                .map(section -> "mesh." + section + ".")
                .filter(name.toLowerCase(Locale.ROOT)::startsWith)
                .anyMatch(section -> settings.keySet().stream()
                        .noneMatch(key -> key.startsWith(section) && !key.equals(section + "enabled")));
    }

    /** Returns whether the framework or a library has this setting, or a map or list that contains it. */
    boolean isOfOthers(String name) {
        ConfigurationPropertyName key = ConfigurationPropertyName.adapt(name, '.');
        return others.stream()
                .map(it -> ConfigurationPropertyName.adapt(it, '.'))
                .anyMatch(it -> it.equals(key) || it.isAncestorOf(key));
    }

    /** The setting that an environment variable of this name sets. */
    Optional<Setting> variable(String name) {
        String wanted = VARIABLE_INDEX.matcher(name.toUpperCase(Locale.ROOT)).replaceAll("");
        return first(known -> known.isSetBy(wanted));
    }

    private Optional<Setting> first(Predicate<Spellings> fits) {
        return spellings.stream().filter(fits).map(Spellings::setting).findFirst();
    }

    /** The known key that was probably meant: at most {@code edits} characters differ. */
    public Optional<String> nearest(String key, int edits) {
        return Spelling.nearest(key, settings.keySet(), edits);
    }

    /**
     * The key that was probably meant by a name outside of {@code mesh.*}: one of ours without its beginning, or with other
     * signs between its words. Empty for settings of the framework and of libraries.
     */
    Optional<String> meant(String name, int edits) {
        if (others.contains(name)) {
            return Optional.empty();
        }
        String letters = Spelling.letters(name);
        Optional<String> same = settings.keySet().stream()
                .filter(key -> endings(key).anyMatch(ending -> letters.equals(Spelling.letters(ending))))
                .findFirst();
        int dot = name.indexOf('.');
        boolean ofSection = dot > 0
                && settings.keySet().stream().anyMatch(key -> key.startsWith("mesh." + name.substring(0, dot + 1)));
        return same.isEmpty() && (ofSection || dot < 0 && letters.length() > 4)
                ? nearest("mesh" + letters, edits)
                : same;
    }

    /** "link-port" of "mesh.gateway.link-port", and all that is longer. */
    private static Stream<String> endings(String key) {
        return Stream.iterate(
                key,
                rest -> !rest.isEmpty(),
                rest -> rest.substring(Math.floorMod(rest.indexOf('.'), rest.length()) + 1));
    }
}
