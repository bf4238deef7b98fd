package org.nonos.mesh.platform.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.nonos.mesh.platform.OperatingSystem;

/** What Java's own process calls do differently from system to system. */
public final class Processes {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private Processes() {}

    /** A main method calls this first. On Windows it makes {@link #terminate} run this JVM's shutdown hooks. */
    public static void initialize() {
        initialize(List.of());
    }

    /** Native libraries are unpacked into one of these folders if the temporary folder does not allow execution. */
    public static void initialize(List<Path> libraryFolders) {
        LibraryFolder.choose(libraryFolders);
        if (OperatingSystem.isWindows()) {
            Thread.ofPlatform().daemon().name("mesh-stop-event").start(StopEvent::exitWhenSet);

            utf8IfRedirected("stdout", FileDescriptor.out).ifPresent(System::setOut);
            utf8IfRedirected("stderr", FileDescriptor.err).ifPresent(System::setErr);
        }
    }

    /** For a file or pipe, Java falls back to the ANSI code page, which loses letters and is no encoding of JSON. */
    private static Optional<PrintStream> utf8IfRedirected(String stream, FileDescriptor descriptor) {
        return Objects.equals(System.getProperty(stream + ".encoding"), System.getProperty("native.encoding"))
                ? Optional.of(new PrintStream(new FileOutputStream(descriptor), true, UTF_8))
                : Optional.empty();
    }

    /** Asks a process to end, as SIGTERM does, and does not wait. On Windows, a program that is not ours is killed. */
    public static void terminate(Process process) {
        if (!askByEvent(process.toHandle())) {
            process.destroy();
        }
    }

    public static void terminate(ProcessHandle process) {
        if (!askByEvent(process)) {
            process.destroy();
        }
    }

    /** Terminates a process and waits for its end. After the timeout it is killed, with all that it has started. */
    public static void stop(ProcessHandle process, Duration timeout) {
        terminate(process);
        killAfter(process, timeout);
    }

    private static void killAfter(ProcessHandle process, Duration timeout) {
        if (process.onExit()
                .completeOnTimeout(process, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Terminates a running process and all of its descendants, and kills those that are still there after the timeout. */
    public static void stopTree(ProcessHandle process, Duration timeout) {
        if (!process.isAlive()) {
            return;
        }
        // The descendants can no longer be found once their parent has ended.
        List<ProcessHandle> tree =
                Stream.concat(Stream.of(process), process.descendants()).toList();
        tree.forEach(Processes::terminate);
        long endNanos = System.nanoTime() + timeout.toNanos();
        tree.forEach(it -> killAfter(it, Duration.ofNanos(endNanos - System.nanoTime())));
    }

    /** A batch file cannot replace itself by its JVM, so the request goes on to children. */
    private static boolean askByEvent(ProcessHandle process) {
        if (!OperatingSystem.isWindows() || !process.isAlive()) {
            return false;
        }
        if (StopEvent.set(process.pid())) {
            return true;
        }
        List<ProcessHandle> children = process.children().toList();
        boolean asked = false;
        for (ProcessHandle child : children) {
            asked |= askByEvent(child);
        }
        if (!asked) {
            children.forEach(ProcessHandle::destroy);
        }
        return asked;
    }

    /** Keeps Ctrl-C from a command whose streams are redirected. Windows gives such a command a console of its own. */
    public static List<String> detached(List<String> command) {
        if (OperatingSystem.isWindows()) {
            return command;
        }
        Stream<String> wrapper = Files.isExecutable(SETSID)
                ? Stream.of(SETSID.toString())
                : Stream.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$@\"", "sh");
        return Stream.concat(wrapper, command.stream()).toList();
    }

    /** Whether this system's JVM takes the flag without a warning. */
    public static boolean supportsJvmFlag(String flag) {
        return OperatingSystem.current() == OperatingSystem.LINUX || !flag.startsWith("-XX:TrimNativeHeapInterval");
    }

    /** This process's arguments before Java decoded them; empty where the system does not tell. */
    public static byte[] rawCommandLine() {
        try {
            return Files.readAllBytes(Path.of("/proc/self/cmdline"));
        } catch (IOException e) {
            return new byte[0];
        }
    }
}
