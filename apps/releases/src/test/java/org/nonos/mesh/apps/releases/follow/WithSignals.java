package org.nonos.mesh.apps.releases.follow;

import static org.nonos.mesh.apps.releases.node.VirtualReports.reportsOf;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.releases.signal.HolderClient;
import org.nonos.mesh.apps.releases.signal.MoveAnnouncer;
import org.nonos.mesh.apps.releases.signal.SignalInbox;
import org.nonos.mesh.apps.releases.signal.SignalSender;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNodeAccess;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.ZoneLink;

/** Runs a zone's owner and one follower in virtual time. The follower never polls, so whatever it learns comes from a signal. */
abstract class WithSignals implements HolderClient {

    static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);
    static final LabelName NAME = LabelName.parse("stable.shop").asOptional().orElseThrow();

    final FakeHost host = new FakeHost();
    final Set<Holder> gossiped = new LinkedHashSet<>();
    final List<NodeId> holders = new ArrayList<>();
    final Set<NodeId> serving = new HashSet<>();

    /** This many offers are confirmed and then kept from gossip. */
    int swallowed;

    boolean closedMesh;

    VirtualMesh mesh;
    VirtualNode owner;
    VirtualNode node;
    SignalSender sender;
    FollowTable table;

    static Bytes32 capsule(int number) {
        return Hashes.sha256(new byte[number]);
    }

    @BeforeEach
    void publishTheFirstVersion(@TempDir Path folder) {
        mesh = new VirtualMesh(folder, 1);
        mesh.encodes = false;
        owner = mesh.add();
        mesh.add();
        node = mesh.visitor();
        restartOwner();
        point(1);
        node.roles.addName(NAME.zone(), ZoneLink.to(owner.owned("shop").address()), false);
    }

    void restartOwner() {
        owner.restart();
        VirtualNodeAccess parts = new VirtualNodeAccess(owner);
        sender = new SignalSender(parts.context(), parts.network(), this, new SignalInbox(mesh::nowMillis), CYCLES);
        owner.roles
                .ownerUpkeep()
                .announceWith(new MoveAnnouncer(owner.roles, sender, owner.storage.records())::announce);
    }

    /** Starts or restarts the follower. */
    void follow(String entry) {
        table = new FollowTable(
                new VirtualNodeAccess(node).context(),
                new ZoneLabels(reportsOf(node)),
                host,
                node.storage.keys(),
                new FollowTable.Settings(FollowSyntax.list(List.of(entry), it -> it), false, false, false, closedMesh));
        table.check(NAME);
        run(1);
    }

    void point(int number) {
        owner.setLabel("shop", "stable", capsule(number).hex());
    }

    void run(int seconds) {
        FollowLoops<NodeFollow> loops = table.require(NAME);
        for (int i = 0; i < seconds; i++) {
            mesh.advance(Intervals.SECOND);
            long idleMillis = 0;
            while (idleMillis == 0) {
                idleMillis = Math.min(
                        loops.signals().advance(), loops.follow().driver().advance());
            }
            loops.candidates().advance();
        }
    }

    Bytes32 running() {
        return table.status(NAME).rollout().running().orElseThrow().capsule();
    }

    int requests() {
        return new VirtualNodeAccess(node).requests();
    }

    void deliver(Holder record) {
        table.inbox().gossiped(record.encode(), CYCLES);
    }

    @Override
    public boolean offer(NodeId taker, Holder record) {
        if (swallowed > 0) {
            swallowed--;
        } else if (gossiped.add(record)) {
            sender.inbox().gossiped(record.encode(), CYCLES);
            deliver(record);
        }
        return true;
    }

    @Override
    public boolean gossip(Holder record) {
        throw new AssertionError("The owner must not gossip a signal that another node takes.");
    }

    @Override
    public boolean audit(NodeId holder, Bytes32 capsule) {
        return serving.contains(holder);
    }

    @Override
    public List<NodeId> holders(Bytes32 capsule) {
        return holders;
    }

    @Override
    public long uploadedBytes(Bytes32 capsule) {
        return 0;
    }
}
