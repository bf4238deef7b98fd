package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.platform.process.ShellWords;

/** Lets the script {@code mesh} run the node of {@code mesh up}, so that this JVM can end. Its {@code run_node} is the other side. */
public record LauncherPipe(Path pipe) {

    /** Empty where this process has to be the node's parent, as on Windows. */
    public static Optional<LauncherPipe> find() {
        return Optional.ofNullable(System.getProperty("launcher.pipe"))
                .map(Path::of)
                .map(LauncherPipe::new);
    }

    /** After its node has failed, the script runs the command once more, only to explain this exit status. */
    public static Optional<Integer> nodeStatus() {
        return Optional.ofNullable(Integer.getInteger("launcher.node-status"));
    }

    /** From now on this process ends with the script, which ends with the node. */
    public void start(ProcessBuilder node) throws IOException {
        Optional<Long> script = parent();
        Thread.ofPlatform().daemon().name("mesh-launcher-watch").start(() -> {
            for (Polling polling = Polling.every(50); parent().equals(script); ) {
                polling.pause();
            }
            System.exit(ExitCode.UNREACHABLE);
        });
        Files.writeString(
                pipe, line(node), Charset.forName(System.getProperty("sun.jnu.encoding")), StandardOpenOption.WRITE);
    }

    private static Optional<Long> parent() {
        return ProcessHandle.current().parent().map(ProcessHandle::pid);
    }

    /** A command of sh, on one line. */
    static String line(ProcessBuilder node) {
        String variables = node.environment().entrySet().stream()
                .filter(it -> System.getenv(it.getKey()) == null)
                .map(it -> "export " + quote(it.getKey() + "=" + it.getValue()) + "; ")
                .collect(Collectors.joining());
        return node.command().stream()
                .map(LauncherPipe::quote)
                .collect(Collectors.joining(" ", variables + "exec ", "\n"));
    }

    private static String quote(String word) {
        return ShellWords.quote(word).replace("\n", "'\"$newline\"'");
    }
}
