package org.nonos.mesh.ctl.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.layer.Realm;

/**
 * The settings of a {@link TemporaryNode}. Of the user's own it takes only those that find the mesh: others could identify the user.
 *
 * @param lines of its settings file
 */
record TemporarySettings(List<String> lines, List<String> arguments) {

    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final Pattern INHERITED = Pattern.compile(
            "mesh(realm|cycleseconds|connectionmetered|gatewayloopback|gatewaybeacon|discoveryunicasttargets).*");
    private static final Pattern OVERLAY_ONLY = Pattern.compile("meshgatewayoverlayonly(true|on|yes|1).*");
    private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d+){3}|[0:]+:1");

    /** @throws CtlFailure if the user's node hides its IP address, which a temporary one would not */
    static TemporarySettings of(Path ownData, Optional<Invitation> invitation) {
        List<String> own = read(ownData.resolve("mesh.properties"))
                .orElse("")
                .replaceAll("\\\\\\R\\h*", "")
                .lines()
                .toList();
        if (Files.exists(ownData.resolve("gateway/hidden"))
                || !matching(own, OVERLAY_ONLY).isEmpty()) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "the node of " + ownData
                            + " uses an overlay only, and a temporary node would reveal this machine's IP address;"
                            + " run your node in the sender's mesh, or accept that by naming an empty folder with --data");
        }
        List<String> arguments = new ArrayList<>(List.of(
                "--mesh.gateway.link-port=0",
                "--mesh.gateway.admin-port=0",
                "--mesh.gateway.socks-port=0",
                "--mesh.gateway.port-mapping=false",
                "--mesh.discovery.capabilities=gossip"));
        Optional<NodeFacts> inviter = invitation.map(it -> it.record().facts());
        inviter.map(NodeFacts::realmTag)
                .or(() -> read(ownData.resolve("gateway/realm"))
                        .filter(name -> !name.isBlank())
                        .map(name -> NodeFacts.tagOf(new Realm(name.strip()))))
                .ifPresent(tag ->
                        arguments.add("--mesh.realm=tag:" + HexFormat.of().toHexDigits(tag)));
        if (inviter.isPresent()
                && inviter.get().endpoints().stream().map(Endpoint::host).allMatch(LOOPBACK.asMatchPredicate())) {
            arguments.add("--mesh.gateway.loopback=true");
        }
        return new TemporarySettings(matching(own, INHERITED), arguments);
    }

    /** The node accepts several spellings of a key, so only letters, digits and comment marks are compared. */
    private static List<String> matching(List<String> lines, Pattern letters) {
        return lines.stream()
                .filter(line -> letters.matcher(
                                line.toLowerCase(Locale.ROOT).replaceAll("^\\h*export\\h|[^a-z0-9#!;/]", ""))
                        .matches())
                .toList();
    }

    private static Optional<String> read(Path file) {
        return Files.exists(file) ? Optional.of(TextInput.read(file, MAX_FILE_BYTES)) : Optional.empty();
    }
}
