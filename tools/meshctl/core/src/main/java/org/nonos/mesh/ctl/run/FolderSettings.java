package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.zone.DialPolicy;

/**
 * What the node of a data folder is usually started with, for commands that start one. The node accepts several spellings of a
 * setting, so patterns are matched against its letters and digits alone, key and value together.
 *
 * @param lines of its settings file
 * @param arguments that the last {@code mesh up} gave it, which take priority
 */
public record FolderSettings(Path data, List<String> lines, List<String> arguments) {

    private static final Pattern IGNORED = Pattern.compile("^\\h*export\\h|[^a-z0-9#!;/]");
    private static final String SETTINGS = "mesh.properties";
    private static final String ARGUMENTS = "start-options";

    /** A command creates this file before it starts a node on demand. */
    static final String COMMANDS_LOCK = "commands.lock";

    static final int MAX_FILE_BYTES = 1 << 20;

    /** The folder need not exist. */
    public static FolderSettings of(Path data) {
        return new FolderSettings(
                data,
                read(data.resolve(SETTINGS))
                        .replaceAll("\\\\\\R\\h*", "")
                        .lines()
                        .toList(),
                read(data.resolve(ARGUMENTS))
                        .lines()
                        .filter(it -> it.startsWith("--"))
                        .toList());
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
                ? Map.of(ARGUMENTS, only(letters(DialPolicy.SETTING) + ".*").arguments())
                : Map.of();
    }

    /** Only the settings that match. */
    FolderSettings only(String pattern) {
        Predicate<String> matches = it -> letters(it).matches(pattern);
        return new FolderSettings(
                data,
                lines.stream().filter(matches).toList(),
                arguments.stream().filter(matches).toList());
    }

    /** The letters and digits of its value, also from the environment. */
    Optional<String> valueOf(String key) {
        String prefix = letters(key);
        return Stream.of(lines.stream(), System.getenv().entrySet().stream().map(String::valueOf), arguments.stream())
                .flatMap(all -> all.map(FolderSettings::letters))
                .filter(it -> it.startsWith(prefix))
                // The key file's setting begins with the name of the realm's.
                .filter(it -> !it.startsWith(letters(RealmKeys.SETTING)))
                .map(it -> it.substring(prefix.length()).replaceFirst("[#!;/].*", ""))
                .reduce((_, later) -> later);
    }

    /** Returns a value as it is written. An option takes priority over the environment, and that over the file. */
    Optional<String> textOf(String key, Map<String, String> environment) {
        return Stream.of(
                        lines.stream().map(it -> it.replace("\\\\", "\\")),
                        environment.entrySet().stream().map(String::valueOf),
                        arguments.stream())
                .flatMap(all -> all.map(it -> it.split("[=:]", 2)))
                .filter(parts -> parts.length == 2 && isNameOf(key, parts[0]))
                .map(parts -> TypedText.line(parts[1]))
                .filter(it -> !it.isEmpty())
                .reduce((_, later) -> later);
    }

    static boolean isNameOf(String key, String spelling) {
        return letters(spelling).equals(letters(key));
    }

    /** Returns the names of the settings that this folder's file has and the other's lacks. */
    public List<String> namesMissingIn(FolderSettings other) {
        List<String> present = other.names().map(FolderSettings::letters).toList();
        return names().filter(it -> !present.contains(letters(it))).distinct().toList();
    }

    /** Returns whether this folder's file has every line of the other's, apart from comments. */
    public boolean hasEachLineOf(FolderSettings other) {
        return other.assignments().allMatch(assignments().toList()::contains);
    }

    private Stream<String> names() {
        return assignments().map(it -> it.replaceFirst("^export\\h+", "").split("[=:\\h]", 2)[0]);
    }

    private Stream<String> assignments() {
        return lines.stream().map(String::strip).filter(it -> letters(it).matches("[a-z].*"));
    }

    /** Returns the key file of the node's last start, unless the node is open. */
    Optional<Path> lastKeyFile() {
        return Optional.of(read(data.resolve("gateway").resolve(RealmKeys.MARK_FILE))
                        .strip())
                .filter(it -> !it.isEmpty())
                .map(Path::of);
    }

    boolean isHidden() {
        return Files.exists(data.resolve("gateway/hidden"))
                || valueOf("mesh.gateway.overlay.only")
                        .filter(it -> it.matches("true|on|yes|1"))
                        .isPresent();
    }

    /** The realm of the node's last start. */
    Optional<Realm> lastRealm() {
        return Optional.of(read(data.resolve("gateway/realm")).strip())
                .filter(it -> !it.isEmpty())
                .map(Realm::new);
    }

    /** Returns the realm that the settings name, as the node reads it: a folder keeps the spelling with which it has last run. */
    Optional<Realm> namedRealm(Map<String, String> environment) {
        return textOf("mesh.realm", environment)
                .map(text -> lastRealm()
                        .filter(it -> it.name().equals(text))
                        .orElseGet(() -> new Realm(TypedText.name(text))));
    }

    /** Writes the realm into the settings of a folder that has none yet. */
    public void chooseRealm(long tag) throws IOException {
        if (valueOf("mesh.realm").isEmpty() && lastRealm().isEmpty() && tag != NodeFacts.tagOf(new Realm("nonos"))) {
            NodeFolder.make(data);
            Path file = data.resolve(SETTINGS);
            Files.writeString(file, "mesh.realm=" + Realm.ofTag(tag).name() + "\n" + read(file));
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

    /** Comment marks stay. */
    private static String letters(String setting) {
        return IGNORED.matcher(setting.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    private static String read(Path file) {
        return Files.exists(file) ? TextInput.read(file, MAX_FILE_BYTES) : "";
    }
}
