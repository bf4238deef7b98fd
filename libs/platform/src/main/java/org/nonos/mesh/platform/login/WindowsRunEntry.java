package org.nonos.mesh.platform.login;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.SystemPermissions;
import org.nonos.mesh.platform.process.Programs;
import org.nonos.mesh.platform.process.WindowsRegistry;

/** The service on Windows: a value of the user's Run key, which needs no administrator and shows among the startup apps. */
final class WindowsRunEntry extends SupervisedService {
    private static final String NAME = "SovereignMesh";
    private static final String KEYS = "HKEY_CURRENT_USER\\Software\\Microsoft\\Windows\\CurrentVersion\\";
    private static final String RUN = KEYS + "Run";

    /** An odd first byte there says that the user has switched the entry off. */
    private static final String APPROVED = KEYS + "Explorer\\StartupApproved\\Run";

    private static final String REG = OperatingSystem.windowsFile("reg.exe");
    private static final int MAX_COMMAND_CHARS = 260;

    WindowsRunEntry(Path folder, Programs programs) {
        super(folder, programs);
    }

    @Override
    boolean startsAtLogin() throws InterruptedException {
        return run(REG, "query", RUN, "/v", NAME).status() == 0
                && !run(REG, "query", APPROVED, "/v", NAME).output().matches("(?s).*REG_BINARY\\s+0[13579].*");
    }

    @Override
    void register(Launch launch) throws IOException, InterruptedException {
        List<String> command = folder.loginCommand(launch);
        String line = command.stream().map(word -> '"' + word + '"').collect(Collectors.joining(" "));
        if (line.length() > MAX_COMMAND_CHARS) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.REFUSED,
                    "the path " + command.getFirst()
                            + " is too long for Windows to run it at login; move it to a shorter one");
        }
        setValue(WindowsRegistry.string(line));
        new ProcessBuilder(folder.command(launch))
                .directory(folder.path().toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    @Override
    void unregister() throws IOException, InterruptedException {
        setValue("-");
    }

    /** The value "-" deletes. */
    private void setValue(String value) throws IOException, InterruptedException {
        String key = '"' + NAME + "\"=";
        WindowsRegistry.change(
                command -> new Programs.Result(0, require(command.toArray(String[]::new))),
                "[" + RUN + "]",
                key + value,
                "",
                "[" + APPROVED + "]",
                key + "-");
    }

    @Override
    public List<String> permissionAdvice() {
        return List.of(SystemPermissions.WINDOWS_FIREWALL);
    }

    @Override
    public String logCommand() {
        return "type \"" + folder.log().file() + "\"";
    }
}
