package org.nonos.mesh.tests.reference;

import static org.nonos.mesh.tests.reference.ReferencePage.code;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.nonos.mesh.kit.boot.ConfigurationKeys;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.Conventions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Generates the keys and defaults in the tables of settings. The descriptions are written in the pages, and so is the
 * text for a default that is empty or computed at start-up.
 */
class SettingsReferenceTest {

    static final List<String> PAGES = List.of("node", "gateway", "discovery", "trust", "routing", "gossip", "state");

    private static final ClassLoader LOADER = SettingsReferenceTest.class.getClassLoader();
    private static final Map<String, String> DEFAULTS = new HashMap<>();

    @BeforeAll
    static void readDefaults() throws IOException, ReflectiveOperationException {
        ObjectMapper json = new ObjectMapper();
        for (URL file : Collections.list(LOADER.getResources("META-INF/spring-configuration-metadata.json"))) {
            try (InputStream in = file.openStream()) {
                for (JsonNode property : json.readTree(in).path("properties")) {
                    String key = property.path("name").asString();
                    if (key.startsWith("mesh.")) {
                        DEFAULTS.put(key, defaultOf(key, property));
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @FieldSource("PAGES")
    void thePageHasEverySettingWithItsDefault(String name) throws IOException {
        ReferencePage page = ReferencePage.named(name + ".md");
        Map<String, List<String>> written = page.rows("key");
        page.replaceRows(
                "key",
                ConfigurationKeys.onClassPath(LOADER).all().stream()
                        // The launcher of each process sets mesh.layers, so users never do.
                        .filter(key -> !key.equals("mesh.layers") && pageOf(key).equals(name))
                        .map(key -> row(key, written.getOrDefault(code(key), List.of("", "empty", ""))))
                        .toList());
        page.checkOrWrite();
        page.checkDescriptions("key");
    }

    private static String pageOf(String key) {
        return PAGES.stream()
                .filter(page -> key.startsWith("mesh." + page + "."))
                .findFirst()
                .orElse(key.startsWith("mesh.proof.") ? "state" : "node");
    }

    private static List<String> row(String key, List<String> written) {
        String value = DEFAULTS.getOrDefault(key, "");
        return List.of(code(key), value.isEmpty() ? written.get(1) : code(value), written.getLast());
    }

    private static String defaultOf(String key, JsonNode property) throws ReflectiveOperationException {
        JsonNode declared = property.path("defaultValue");
        String value = declared.isArray()
                ? declared.valueStream().map(JsonNode::asString).collect(Collectors.joining(","))
                : declared.asString("").replaceFirst("^\\[(.*)]$", "$1").replace(", ", ",");
        String owner = property.path("sourceType").asString("");
        if (!value.equals("0") || !owner.endsWith("Limits")) {
            return value;
        }
        if (key.endsWith("memory-bytes")) {
            // These defaults depend on the size of the heap.
            return "";
        }
        // The gateway's limits declare no default, because their constructors replace a zero with it.
        Class<?> type = Class.forName(owner);
        String accessor = Conventions.attributeNameToPropertyName(key.substring(key.lastIndexOf('.') + 1));
        return String.valueOf(type.getMethod(accessor).invoke(new Binder(List.of()).bindOrCreate("mesh", type)));
    }
}
