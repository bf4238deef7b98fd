package org.nonos.mesh.ctl.command.approval;

import java.io.Console;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.Terminal;
import picocli.CommandLine.Option;

/** Takes a key's passphrase from a file or the terminal, and never from an argument, which other users could see. */
final class PassphraseOption {

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "Take the key's passphrase from the first line of this file, and do not ask for it.")
    @Nullable
    Path file;

    String read() {
        String text = file == null
                ? ask("Passphrase: ")
                : ApprovalFiles.load(file).text().lines().findFirst().orElse("");
        if (text.isEmpty()) {
            throw new CtlFailure(ExitCode.USAGE, "the passphrase is empty");
        }
        return text;
    }

    String readNew() {
        String text = read();
        if (file == null && !text.equals(ask("Repeat it: "))) {
            throw new CtlFailure(ExitCode.FAILED, "the passphrases differ, so no key was made");
        }
        return text;
    }

    private static String ask(String prompt) {
        Console console = Terminal.console()
                .orElseThrow(
                        () -> new CtlFailure(
                                ExitCode.USAGE,
                                "there is no terminal on which to ask for the passphrase; redirect neither input nor output, or give --passphrase-file"));
        return new String(Objects.requireNonNullElse(console.readPassword("%s", prompt), new char[0]));
    }
}
