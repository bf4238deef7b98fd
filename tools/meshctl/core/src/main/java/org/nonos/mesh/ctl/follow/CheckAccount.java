package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.platform.process.UnprivilegedShell;

/** Decides under which account {@code --check} runs. A check usually runs the publisher's code, which must not get root's rights. */
final class CheckAccount {
    /** This is printed when a check has failed. */
    static final String NOTE = "note: the check ran as the user nobody;"
            + " choose another user with --check 'runuser -u USER -- COMMAND'";

    /** This matches one call of a program that changes the user. Outside quotes, it has nothing with which a shell begins another command. */
    private static final Pattern CHOOSES_ITSELF =
            Pattern.compile("\\s*+(/\\S*/)?(runuser|su|sudo|setpriv|systemd-run)\\s"
                    + "('[^']*+'|\"(\\$(?!\\()|[^\"$`\\\\])*+\"|[12]?>&[12]|[^'\"\\\\;&|(`\\n])*+\\s*+");

    private CheckAccount() {}

    /** Returns nothing if the hook keeps the account of this process. Only a check has a working folder. */
    static Optional<UnprivilegedShell> shellFor(String command, UpdateHook.Run run) throws IOException {
        if (run.folder().isEmpty() || !UnprivilegedShell.isNeeded() || choosesItself(command)) {
            return Optional.empty();
        }
        Path folder = run.folder().get();
        Path state = Objects.requireNonNull(run.processFile().getParent());
        // Only the folders that the follow has made are opened, and none of the operator's.
        return Optional.of(new UnprivilegedShell(
                folder,
                Stream.iterate(folder.getParent(), Objects::nonNull, Path::getParent)
                        .filter(it -> it.equals(folder.getParent()) || it.startsWith(state))
                        .toList()));
    }

    static boolean choosesItself(String command) {
        return CHOOSES_ITSELF.matcher(command).matches();
    }
}
