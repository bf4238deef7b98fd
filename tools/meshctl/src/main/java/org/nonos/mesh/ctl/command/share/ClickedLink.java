package org.nonos.mesh.ctl.command.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.protocol.wire.Hashes;

/** Gets a link that a browser or mail program has handed over. Any web page can do that, so nothing happens before the user agrees. */
public final class ClickedLink {
    private ClickedLink() {}

    /** Returns the exit status. Each link has its own folder in {@code downloads}, where a second click resumes. */
    public static int get(String link, InputStream keyboard, Path downloads, Path data)
            throws IOException, InterruptedException {
        if (!link.regionMatches(true, 0, "mesh:", 0, "mesh:".length())) {
            throw new CtlFailure(ExitCode.USAGE, "this is not a mesh link; a link begins with mesh:");
        }
        String text = ReadTarget.parse(link).text();
        Path folder = downloads.resolve(
                "mesh-" + Hashes.domain("download", text.getBytes(UTF_8)).hex().substring(0, 8));
        System.err.print(
                "You have opened a mesh: link. If you run no node, its maker can see your IP address when you get it.\nGet its files into "
                        + folder + "? [y/N] ");
        String answer = new BufferedReader(new InputStreamReader(keyboard, UTF_8)).readLine();
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            System.err.println("nothing was fetched");
            return ExitCode.FAILED;
        }
        GetCommand get = new GetCommand();
        get.node.data = data;
        get.words = List.of(text);
        get.output = Files.createDirectories(folder);
        return get.call();
    }
}
