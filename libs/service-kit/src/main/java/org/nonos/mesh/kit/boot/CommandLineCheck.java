package org.nonos.mesh.kit.boot;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.kit.boot.ConfigurationKeys.Setting;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.platform.process.Processes;
import org.nonos.mesh.protocol.settings.SettingValue;

/** Refuses arguments that the framework would pass over, join or that Java has read without their letters. */
final class CommandLineCheck {

    private CommandLineCheck() {}

    /** @throws OperatorError with one sentence */
    static void check(ConfigurationKeys keys, String... arguments) {
        Set<String> given = new HashSet<>();
        for (String argument : arguments) {
            if (argument.isBlank()) {
                continue;
            }
            if (!argument.startsWith("--")) {
                throw new OperatorError(
                        "no-option",
                        "\"" + argument
                                + "\" is not an option; write each setting as one argument, as in --mesh.realm=home");
            }
            String name = argument.substring(2).split("=", 2)[0].strip();
            Optional<Setting> single = keys.named(name).filter(setting -> setting.kind() != SettingValue.Kind.LIST);
            // The key of a map ends in a name of its own.
            if (single.isPresent()
                    && !given.add(
                            single.get().key().endsWith("*")
                                    ? name
                                    : single.get().key())) {
                throw new OperatorError("given-twice", name + " is given twice on the command line; give it once");
            }
        }
    }

    /** Under an ASCII locale Java has a question mark for each byte of the other letters. */
    static void checkLetters() {
        Charset ofArguments = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);
        if (ofArguments.newEncoder().canEncode('ü')) {
            return;
        }
        for (byte b : Processes.rawCommandLine()) {
            if (b < 0) {
                throw new OperatorError(
                        "letters-lost",
                        "the command line has non-ASCII characters, which Java cannot read in this locale; start"
                                + " the node with LC_ALL=C.UTF-8 in its environment");
            }
        }
    }
}
