package org.nonos.mesh.gateway.service.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.CopiedFile;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.text.SavedText;

/** The nodes that the operator has banned: one onion address a line in the gateway's file {@code bans}. */
public final class BanStore {
    /** As many as an operator may ban. */
    public static final int MOST = 4_096;

    private final CopiedFile stored;
    private final Links links;
    private final Consumer<Set<NodeId>> layers;
    private volatile Set<NodeId> banned = new TreeSet<>();

    /**
     * @param layers is given all bans at the start and after every change
     * @throws OperatorError when the file cannot be read
     */
    public BanStore(Path folder, Links links, Consumer<Set<NodeId>> layers) {
        this.layers = layers;
        Path file = folder.resolve("bans");
        this.stored = new CopiedFile(file);
        this.links = links;
        try {
            byte[] content =
                    stored.read(it -> it.length > 0 && parse(it).isPresent()).orElse(new byte[0]);
            banned.addAll(parse(content)
                    .orElseThrow(() -> new OperatorError(
                            "bans-damaged", file + " must hold one onion address per line; fix or delete it")));
        } catch (IOException e) {
            throw DataFolder.unusable(file + " cannot be read", e, file);
        }
        links.admission().bannedByOperator(banned);
        layers.accept(banned);
    }

    /** An address has a checksum, so damage shows as a line that is no address. */
    private static Optional<List<NodeId>> parse(byte[] content) {
        return SavedText.decode(content).asOptional().flatMap(text -> {
            List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
            return Optional.of(lines.stream()
                            .flatMap(line -> NodeId.parse(line).asOptional().stream())
                            .toList())
                    .filter(nodes -> nodes.size() == lines.size());
        });
    }

    /** Returns them in the order of their ids, without waiting for the disk. */
    public List<NodeId> all() {
        return List.copyOf(banned);
    }

    /** Durable when it returns; false where there are too many. */
    public synchronized boolean ban(NodeId peer) {
        Set<NodeId> next = new TreeSet<>(banned);
        next.add(peer);
        if (next.size() > MOST) {
            return false;
        }
        keep(next);
        links.find(peer).ifPresent(link -> link.close(LinkEnd.BANNED));
        return true;
    }

    /** Also ends a ban that the peer has earned by itself. */
    public synchronized void unban(NodeId peer) {
        Set<NodeId> next = new TreeSet<>(banned);
        next.remove(peer);
        keep(next);
        links.admission().forgive(peer);
    }

    private void keep(Set<NodeId> next) {
        stored.write(next.stream()
                .map(peer -> peer.onionAddress().text() + "\n")
                .collect(Collectors.joining())
                .getBytes(UTF_8));
        banned = next;
        links.admission().bannedByOperator(next);
        layers.accept(next);
    }
}
