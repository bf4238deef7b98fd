package org.nonos.mesh.platform.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.platform.SystemPermissions;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.process.Programs;

/** The service on macOS: an agent of the user's desktop session, as in launchd.plist(5). */
final class LaunchAgent extends SupervisedService {
    private static final String LABEL = "org.nonos.mesh";
    private static final String LAUNCHCTL = "/bin/launchctl";

    private final Path agents;
    private final Path file;

    LaunchAgent(Path home, Programs programs) {
        super(home.resolve("Library/Application Support/" + LABEL), programs);
        this.agents = home.resolve("Library/LaunchAgents");
        this.file = agents.resolve(LABEL + ".plist");
    }

    private String domain() throws InterruptedException {
        return "gui/" + require("/usr/bin/id", "-u");
    }

    @Override
    boolean startsAtLogin() throws InterruptedException {
        return Files.exists(file)
                && !run(LAUNCHCTL, "print-disabled", domain())
                        .output()
                        .matches("(?s).*\"" + Pattern.quote(LABEL) + "\" => (disabled|true).*");
    }

    @Override
    void register(Launch launch) throws IOException, InterruptedException {
        List<String> command = Stream.concat(Stream.of("/bin/sh"), folder.loginCommand(launch).stream())
                .toList();
        String domain = domain();
        if (run(LAUNCHCTL, "print-disabled", domain).status() != 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.UNAVAILABLE,
                    "this user has no desktop session; log in at the screen and run this without sudo, or start the node with mesh up");
        }
        unregister();
        Files.createDirectories(agents);
        DurableFiles.replace(file, propertyList(command).getBytes(UTF_8));
        require(LAUNCHCTL, "enable", domain + "/" + LABEL);
        require(LAUNCHCTL, "bootstrap", domain, file.toString());
    }

    /** Without the process type, launchd would throttle the node's processor and disk. */
    private static String propertyList(List<String> command) {
        String arguments = command.stream()
                .map(word -> "<string>"
                        + word.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "</string>")
                .collect(Collectors.joining());
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <plist version="1.0">
                <dict>
                  <key>Label</key><string>%s</string>
                  <key>ProgramArguments</key><array>%s</array>
                  <key>RunAtLoad</key><true/>
                  <key>ProcessType</key><string>Interactive</string>
                  <key>ExitTimeOut</key><integer>30</integer>
                  <key>Umask</key><integer>%d</integer>
                </dict>
                </plist>
                """.formatted(LABEL, arguments, UnixModes.umask());
    }

    /** launchctl fails if the agent is not loaded. */
    @Override
    void unregister() throws IOException, InterruptedException {
        run(LAUNCHCTL, "bootout", domain() + "/" + LABEL);
        Files.deleteIfExists(file);
    }

    @Override
    public List<String> permissionAdvice() {
        return List.of(SystemPermissions.MAC_NETWORK, SystemPermissions.MAC_FILES);
    }

    @Override
    public String logCommand() {
        return "cat \"" + folder.log().file() + "\"";
    }
}
