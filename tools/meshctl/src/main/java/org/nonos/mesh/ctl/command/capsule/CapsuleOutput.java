package org.nonos.mesh.ctl.command.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.Terminal;

/** What a stranger's program wrote: byte for byte, but without the characters that steer a terminal where it goes to one. */
final class CapsuleOutput {
    private CapsuleOutput() {}

    static void print(NodeClient client, Call<Content> call, PrintStream out) throws IOException {
        try (InputStream in = client.send(call).stream()) {
            if (Terminal.isInteractive()) {
                out.print(new String(in.readAllBytes(), UTF_8).replaceAll("[\\p{Cc}&&[^\\n\\t]]", ""));
            } else {
                in.transferTo(out);
            }
            out.flush();
        }
    }
}
