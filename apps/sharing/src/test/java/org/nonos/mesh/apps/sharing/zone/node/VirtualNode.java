package org.nonos.mesh.apps.sharing.zone.node;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.nonos.mesh.apps.sharing.service.zone.disk.ZoneDisk;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.InlineExecutor;
import org.nonos.mesh.apps.sharing.zone.Repairs;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.owner.FileSource;
import org.nonos.mesh.apps.sharing.zone.owner.HiddenServices;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNode;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneServer;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneLink;

/** One node of a {@link VirtualMesh}, with what a user does on it. */
public final class VirtualNode implements HiddenServices {
    private static final Set<String> WRITES = Set.of("put", "remove", "append", "commit", "retain", "close");

    /** The end of a process: nothing that it does afterwards reaches the disk. */
    public static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    public final NodeId id;
    final Map<ServiceAddress, ZoneServer> services = new ConcurrentHashMap<>();
    public final VirtualNetwork network;
    public final List<VirtualNetwork.Sent> sent = Collections.synchronizedList(new ArrayList<>());
    DirectChoice choice = DirectChoice.REMEMBERED;
    boolean forces;
    Optional<Set<NodeId>> mirrors = Optional.empty();
    public NodeRoles roles;
    public ZoneContext context;
    public ZoneStorage storage;
    public volatile boolean online;

    /** A test changes this number before a restart to make the node a copy of itself. */
    public long installation = 1;

    public volatile int partition;
    public volatile boolean onSlowLine;
    public volatile UnaryOperator<ZoneReply> tamper = UnaryOperator.identity();

    long lastSeenMillis;

    /** For packs, from the next restart; 0: no limit. */
    long diskBytes;

    /** This runs before each request of this node is delivered, so that a test can interrupt a command at any point. */
    public volatile Consumer<ZoneRequest> beforeRequest = _ -> {};

    /** The address at which the node serves browsers, from the next restart. */
    public Optional<WebAddress> webAddress = Optional.empty();

    public long clockAheadMillis;
    public int writesUntilKilled;

    /** Whether the node knows that it has no link. It goes with a partition in which the node is alone. */
    public boolean unlinked;

    private final VirtualMesh mesh;
    private final IdentityKey key;
    private final ZoneLimits limits;
    private final long bornMillis;
    private final Map<Class<?>, Application<?>> applications = new ConcurrentHashMap<>();
    private final Map<ZoneEvent, Long> events = new ConcurrentHashMap<>();

    VirtualNode(VirtualMesh mesh, IdentityKey key, ZoneLimits limits) {
        this.mesh = mesh;
        this.key = key;
        this.id = key.nodeId();
        this.limits = limits;
        this.bornMillis = mesh.nowMillis();
        this.network = new VirtualNetwork(mesh, this);
    }

    /** With nothing but what is on its disk. */
    public void restart() {
        online = true;
        writesUntilKilled = Integer.MAX_VALUE;
        services.clear();
        context = new ZoneContext(
                key,
                VirtualMesh.REALM,
                this::wallMillis,
                mesh::nowMillis,
                mesh.random,
                new InlineExecutor(mesh.time),
                event -> events.merge(event, 1L, Long::sum),
                new ClockCheck(
                        this::wallMillis,
                        mesh::nowMillis,
                        () -> mesh.nodes.values().stream().anyMatch(it -> !it.equals(this) && reaches(it))),
                new Repairs());
        storage = mesh.storage.apply(this);
        roles = NodeRoles.open(context, network, this, storage, limits);
        webAddress.ifPresent(roles.webMirror()::offerAt);
        roles.ownerUpkeep().start();
        applications.values().forEach(Application::open);
    }

    /** Returns this node's instance of an application that runs above the zones. It is ticked with the node, and opened again at each restart. */
    public <T> T application(Class<T> type, BiFunction<ZoneNetwork, ZoneLimits, T> opening, Consumer<T> tick) {
        return type.cast(applications.computeIfAbsent(
                        type, _ -> new Application<>(() -> opening.apply(network, limits), tick))
                .instance);
    }

    void tick() {
        roles.tick();
        applications.values().forEach(Application::tick);
    }

    private static final class Application<T> {
        private final Supplier<T> opening;
        private final Consumer<T> ticking;
        private volatile T instance;

        Application(Supplier<T> opening, Consumer<T> ticking) {
            this.opening = opening;
            this.ticking = ticking;
            this.instance = opening.get();
        }

        void open() {
            instance = opening.get();
        }

        void tick() {
            ticking.accept(instance);
        }
    }

    private long wallMillis() {
        return mesh.nowMillis() + clockAheadMillis;
    }

    /** Nodes whose clocks differ by days refuse each other's certificates. */
    boolean reaches(VirtualNode other) {
        return online && other.online && partition == other.partition && clockAheadMillis == other.clockAheadMillis;
    }

    public void rotate(RootKey root, String name, ZoneRecovery.Choice choice) {
        roles.owner().recovery().rotate(root, name, choice);
    }

    ZoneStorage openDisk() {
        ZoneStorage disk = ZoneDisk.open(folder(), key, diskBytes, 1L << 30, new SecureRandom(), () -> {})
                .storage();
        return new ZoneStorage(
                mortal(RowTable.Source.class, disk.keys()),
                mortal(RowTable.Source.class, disk.records()),
                mortal(PackStore.class, disk.ownPacks()),
                mortal(PackStore.class, disk.mirroredPacks()),
                disk.cache(),
                installation);
    }

    private <T> T mortal(Class<T> type, Object real) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (WRITES.contains(method.getName()) && --writesUntilKilled < 0) {
                        online = false;
                        throw new Killed();
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return result instanceof RowTable || result instanceof PackStore.Draft
                                ? mortal(method.getReturnType(), result)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    public Path folder() {
        return mesh.folder.orElseThrow().resolve(id.shortName());
    }

    ZoneNode listing() {
        return new ZoneNode(id, "", true, roles.mirror().grants().open().quotaBytes() > 0, bornMillis);
    }

    long count(ZoneEvent event) {
        return events.getOrDefault(event, 0L);
    }

    public Grant invite(VirtualNode friend, long quotaBytes) {
        Ticket ticket = roles.mirror().grants().invite(quotaBytes, "");
        friend.roles.useMirror(ticket);
        return roles.mirror().grants().ofTicket(ticket.secret()).orElseThrow();
    }

    /** Returns the link of a folder with the one file {@code f}; an empty name makes a plain share. */
    public String share(String name, byte[] content) {
        return share(name, new TreeMap<>(Map.of("f", content)));
    }

    private record GivenFiles(SortedMap<String, byte[]> files) implements FileSource {
        @Override
        public void writeTo(EntrySink sink) throws IOException {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZoneEntry.Kind kind = file.getKey().endsWith("/") ? ZoneEntry.Kind.FOLDER : ZoneEntry.Kind.FILE;
                sink.add(
                        new ZoneEntry(file.getKey().replaceAll("/$", ""), kind, file.getValue().length),
                        new ByteArrayInputStream(file.getValue()));
            }
        }

        @Override
        public OptionalLong expectedBytes() {
            return OptionalLong.of(
                    files.values().stream().mapToLong(it -> it.length).sum());
        }
    }

    /** A path that ends in a slash is a folder. */
    String share(String name, SortedMap<String, byte[]> files) {
        try {
            Bytes32 zone = roles.owner()
                    .share(
                            new ShareRequest(
                                    Petname.parse(name).asOptional(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    false,
                                    false,
                                    forces,
                                    choice,
                                    mirrors),
                            new GivenFiles(files));
            return ZoneLink.to(roles.owned().require(zone).address()).secretText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void setLabel(String zone, String label, String target) {
        roles.owner()
                .setLabel(
                        roles.owner().target(Optional.of(roles.ownName(zone))),
                        new Label(label),
                        Optional.of(roles.typed().target(target)));
    }

    public OwnedZone owned(String target) {
        return roles.typed().requireOwned(target);
    }

    public ZoneStatus status(String target) {
        return roles.ownerUpkeep().statuses().of(owned(target).hash());
    }

    boolean holds(String link) {
        return roles.mirror()
                .find(mesh.hashes.computeIfAbsent(link, roles.typed()::zone))
                .filter(it -> it.isActive() && roles.mirror().missingBytes(it) == 0)
                .isPresent();
    }

    public ReadTable.Read open(String target) {
        ZoneLink link = roles.resolver().linkOf(target);
        return roles.reads().open(roles.lookup().find(link, false, choice), link.path(), false);
    }

    /** All files, joined. */
    byte[] get(String target) {
        return get(open(target), 0, 0);
    }

    byte[] get(ReadTable.Read read, int from, long offset) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        roles.reads()
                .download(
                        read,
                        reader -> read.selection()
                                .orElseThrow()
                                .copy(
                                        reader,
                                        from,
                                        offset,
                                        (entry, _, content) -> all.write(content.readNBytes((int) entry.bytes()))));
        return all.toByteArray();
    }

    @Override
    public ServiceAddress addressOf(Bytes32 zone) {
        return ServiceAddress.of(Hashes.sha256(id.toArray(), zone.toArray()));
    }

    @Override
    public void start(Bytes32 zone, ZoneServer server) {
        services.put(addressOf(zone), server);
    }

    @Override
    public void stop(Bytes32 zone) {
        services.remove(addressOf(zone));
    }

    @Override
    public boolean awaitReachable(Bytes32 zone) {
        return true;
    }

    /** Lets a zone have both shared files and releases. */
    public void combine(String zone) {
        roles.owned().combined().allow(roles.typed().zone(zone));
    }
}
