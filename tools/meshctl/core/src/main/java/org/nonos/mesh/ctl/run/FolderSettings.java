package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.settings.SettingValue;
import org.nonos.mesh.protocol.settings.SettingValue.Kind;
import org.nonos.mesh.protocol.settings.SettingsLines;
import org.nonos.mesh.protocol.text.Spelling;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.DialPolicy;

/**
 * What the node of a data folder is usually started with, for commands that start one. {@link SettingsLines} and {@link SettingValue}
 * read the file and its values here, as they do in the node.
 *
 * @param file has the values of its settings file, by their names as they are written there
 * @param arguments that the last {@code mesh up} gave it, which take priority
 */
public record FolderSettings(Path data, Map<String, String> file, List<String> arguments) {

    /** The node refuses a setting in the syntax of a shell or of Compose. Its writer still means it, for example to hide an address. */
    private static final Pattern BEFORE_NAME = Pattern.compile("(?m)^\\h*(export|-)\\h+(?=(?i:mesh))");

    private static final String REALM = "mesh.realm";
    private static final String SETTINGS = "mesh.properties";
    private static final String ARGUMENTS = "start-options";

    /** A command creates this file before it starts a node on demand. */
    static final String COMMANDS_LOCK = "commands.lock";

    static final int MAX_FILE_BYTES = 1 << 20;

    /** The folder need not exist. */
    public static FolderSettings of(Path data) {
        return new FolderSettings(
                data,
                parse(data.resolve(SETTINGS)),
                read(data.resolve(ARGUMENTS))
                        .lines()
                        .filter(it -> it.startsWith("--"))
                        .toList());
    }

    private static Map<String, String> parse(Path file) {
        String text =
                "\n" + SettingsLines.strict(BEFORE_NAME.matcher(read(file)).replaceAll(""));
        Properties settings = new Properties();
        try {
            settings.load(new StringReader(text));
        } catch (IOException | IllegalArgumentException e) {
            throw new CtlFailure(
                    ExitCode.CONFIG, file + " has a \\u without four hexadecimal digits; double that backslash");
        }
        // Messages name settings in the order of the file.
        Map<String, String> values = new LinkedHashMap<>();
        settings.stringPropertyNames().stream()
                .sorted(Comparator.comparingInt(name -> text.indexOf("\n" + name)))
                .forEach(name -> values.put(name, settings.getProperty(name)));
        return values;
    }

    /** Returns the lines of a settings file that says the same. */
    public List<String> lines() {
        return file.entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue().replace("\\", "\\\\"))
                .toList();
    }

    /** For {@code mesh up}, once its node has accepted them. */
    public static void remember(Path data, List<String> arguments) {
        try {
            Files.write(data.resolve(ARGUMENTS), arguments);
        } catch (IOException e) {
            System.err.println(
                    "warning: commands that start this node will lack these options: " + FileTrouble.sentence(e));
        }
    }

    /**
     * Whether its user runs a node on purpose, and so may count on circuits. Release 0.2.0 remembered no options, and an export may
     * lack them, so a node that has run counts as well unless a command has started it.
     */
    public boolean wasStartedByHand() {
        return Files.exists(data.resolve(ARGUMENTS))
                || (Files.exists(data.resolve("gateway/realm")) && !Files.exists(data.resolve(COMMANDS_LOCK)));
    }

    /** Keeps {@link #wasStartedByHand} true although a command is about to start the node. */
    void rememberStartByHand() throws IOException {
        if (wasStartedByHand() && !Files.exists(data.resolve(ARGUMENTS))) {
            Files.write(data.resolve(ARGUMENTS), List.of());
        }
    }

    /** Returns the file with the options that an identity export carries. The others, such as ports, belong to this machine. */
    public Map<String, List<String>> exported() {
        return wasStartedByHand()
                ? Map.of(ARGUMENTS, only(Spelling.letters(DialPolicy.SETTING)).arguments())
                : Map.of();
    }

    /** Returns only the settings whose names match, in lower case and without their dots and dashes. */
    FolderSettings only(String pattern) {
        Predicate<String> matches = name -> Spelling.letters(name).matches(pattern);
        Map<String, String> kept = new LinkedHashMap<>(file);
        kept.keySet().removeIf(matches.negate());
        return new FolderSettings(
                data,
                kept,
                arguments.stream()
                        .filter(it -> matches.test(it.split("=", 2)[0]))
                        .toList());
    }

    /** Returns whether the setting is named anywhere, even without a value. */
    boolean isGiven(String key) {
        return !written(key, System.getenv()).isEmpty();
    }

    boolean isOn(String key) {
        return meant(key, Kind.FLAG, System.getenv())
                .filter(it -> it.matches("(?i)true|on|yes|1"))
                .isPresent();
    }

    /** Returns the letters of a value that is one of several words, because the node compares only those. */
    Optional<String> valueOf(String key) {
        return meant(key, Kind.WORD, System.getenv()).map(Spelling::letters);
    }

    /** @throws CtlFailure if the node would refuse the value */
    public Optional<String> pathOf(String key, Map<String, String> environment) {
        return meant(key, Kind.PATH, environment);
    }

    private Optional<String> meant(String key, Kind kind, Map<String, String> environment) {
        return written(key, environment).stream()
                .filter(it -> !it.isBlank())
                .map(it -> switch (SettingValue.read(key, kind, it, Files::exists)) {
                    case Decoded.Ok<String>(String meant) -> meant;
                    case Decoded.Refused<String> refused ->
                        throw new CtlFailure(ExitCode.CONFIG, key + " of the node in " + data + " " + refused.detail());
                })
                .filter(it -> !it.isEmpty())
                .findFirst();
    }

    /** Returns the values as they are written, by falling priority: options, the environment, and the file. */
    List<String> written(String key, Map<String, String> environment) {
        Stream<Map.Entry<String, String>> options = arguments.reversed().stream()
                .map(it -> it.split("=", 2))
                .map(parts -> Map.entry(parts[0], parts.length == 2 ? parts[1] : ""));
        // Of two spellings in one file, the node prefers the documented one.
        Stream<Map.Entry<String, String>> lines = file.entrySet().stream()
                .sorted(Comparator.comparing(it -> !it.getKey().equals(key)));
        return Stream.of(options, environment.entrySet().stream(), lines)
                .flatMap(all -> all.filter(it -> isNameOf(key, it.getKey())))
                .map(Map.Entry::getValue)
                .toList();
    }

    static boolean isNameOf(String key, String spelling) {
        return Spelling.letters(spelling).equals(Spelling.letters(key));
    }

    /** Returns the names of the settings that this folder's file has and the other's lacks. */
    public List<String> namesMissingIn(FolderSettings other) {
        return file.keySet().stream()
                .filter(name -> other.file.keySet().stream().noneMatch(it -> isNameOf(name, it)))
                .toList();
    }

    /** Returns whether this folder's file has every setting of the other's, with the same value. */
    public boolean hasEachLineOf(FolderSettings other) {
        return file.entrySet().containsAll(other.file.entrySet());
    }

    /** Returns the key file of the node's last start, unless the node is open. */
    Optional<Path> lastKeyFile() {
        return Optional.of(read(data.resolve("gateway").resolve(RealmKeys.MARK_FILE))
                        .strip())
                .filter(it -> !it.isEmpty())
                .map(Path::of);
    }

    boolean isHidden() {
        return Files.exists(data.resolve("gateway/hidden")) || isOn("mesh.gateway.overlay.only");
    }

    /** The realm of the node's last start. */
    Optional<Realm> lastRealm() {
        return Optional.of(read(data.resolve("gateway/realm")).strip())
                .filter(it -> !it.isEmpty())
                .map(Realm::new);
    }

    /** Returns the realm that the settings name, as the node reads it: a folder keeps the spelling with which it has last run. */
    Optional<Realm> namedRealm(Map<String, String> environment) {
        Optional<String> withQuotes =
                written(REALM, environment).stream().findFirst().flatMap(SettingValue::nameWithQuotes);
        return meant(REALM, Kind.NAME, environment)
                .map(text -> lastRealm()
                        .filter(it -> it.name().equals(text) || withQuotes.equals(Optional.of(it.name())))
                        .orElseGet(() -> new Realm(TypedText.name(text))));
    }

    /** Writes the realm into the settings of a folder that has none yet. */
    public void chooseRealm(long tag) throws IOException {
        if (!isGiven(REALM) && lastRealm().isEmpty() && tag != NodeFacts.tagOf(new Realm("nonos"))) {
            NodeFolder.make(data);
            Path path = data.resolve(SETTINGS);
            Files.writeString(path, REALM + "=" + Realm.ofTag(tag).name() + "\n" + read(path));
        }
    }

    /** Empty if it is not set. */
    public Optional<DialPolicy> dialPolicy() {
        return valueOf(DialPolicy.SETTING)
                .map(value -> Stream.of(DialPolicy.values())
                        .filter(it -> it.name().equalsIgnoreCase(value))
                        .findFirst()
                        .orElseThrow(() -> new CtlFailure(
                                ExitCode.CONFIG,
                                DialPolicy.SETTING + " takes ask, always or never; correct it in "
                                        + data.resolve(SETTINGS))));
    }

    private static String read(Path file) {
        return Files.exists(file) ? TextInput.read(file, MAX_FILE_BYTES) : "";
    }
}
