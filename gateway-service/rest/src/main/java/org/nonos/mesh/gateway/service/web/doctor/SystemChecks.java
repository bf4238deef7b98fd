package org.nonos.mesh.gateway.service.web.doctor;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.gateway.service.link.NativeSockets;
import org.nonos.mesh.platform.file.UnixModes;

/** What this node's platform lacks, in words. */
final class SystemChecks {
    private SystemChecks() {}

    static Stream<CheckJson> all() {
        Stream.Builder<CheckJson> lacks = Stream.builder();
        if (!NativeSockets.tuneTcp()) {
            lacks.add(check(
                    "Without Linux's epoll, links cannot choose BBR or limit their unsent bytes, so delays"
                            + " are longer on a busy or lossy network.",
                    ""));
        }
        if (!NativeSockets.sharePorts()) {
            lacks.add(check(
                    "Outgoing connections cannot use the listening port, so this node cannot connect"
                            + " directly when both nodes are behind routers.",
                    "Start Java with --add-opens=java.base/sun.nio.ch=ALL-UNNAMED."));
        }
        if (!UnixModes.existFor(Path.of(""))) {
            lacks.add(check(
                    "This system has no Unix file modes or change times. No file is shared as executable,"
                            + " and an edit that keeps a file's size and modification time is not noticed.",
                    "After such an edit, share with --rescan."));
        }
        return lacks.build();
    }

    private static CheckJson check(String sentence, String remedy) {
        return new CheckJson("system", sentence, remedy);
    }
}
