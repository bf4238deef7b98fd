package org.nonos.mesh.trust.fee;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.SimulatedLoop;
import org.nonos.mesh.simulation.SimulatedWire;
import org.nonos.mesh.simulation.VirtualTime;

/** Fee cores on disks that lose what was not synced, linked as a test says, in virtual time. The test plays the planes. */
final class FeeMesh {

    static final long REALM = 7;
    static final long DAY_MILLIS = 86_400_000;

    final VirtualTime time = new VirtualTime();
    final List<Node> nodes = new ArrayList<>();

    /** Told of every frame that is sent; false: it is lost. */
    Tap tap = (_, _, _) -> true;

    private final Random random;

    interface Tap {
        boolean passes(Node from, Node to, FeeMessage message);
    }

    final class Node implements FeeCore.Standings {
        final IdentityKey key;
        final SimulatedDisk disk = new SimulatedDisk(2_000);
        final SimulatedHost host = new SimulatedHost(time, 1_800_000_000_000L);
        final Map<Node, SimulatedWire> links = new LinkedHashMap<>();
        final Map<NodeId, CreditLimit> limits = new HashMap<>();
        final List<String> penalties = new ArrayList<>();
        final List<String> refusals = new ArrayList<>();
        FeeSettings settings;
        FeeStance stance = FeeStance.OFF;
        ToDoubleFunction<NodeId> scores = _ -> 0.5;
        Function<Bill, WalletAnswer> wallet = _ -> new WalletAnswer.Later();

        /** Planted: it says things before they are on its disk. */
        boolean hasty;

        private SimulatedLoop<FeeInput, FeeEffect> loop;

        Node(int number, FeeSettings settings) {
            byte[] seed = new byte[32];
            seed[0] = (byte) (number + 1);
            this.key = new IdentityKey(seed);
            this.settings = settings;
        }

        NodeId id() {
            return key.nodeId();
        }

        @Override
        public double scoreNow(NodeId peer, long wallMillis) {
            return scores.applyAsDouble(peer);
        }

        @Override
        public boolean hasGuest(NodeId peer) {
            return false;
        }

        @Override
        public boolean isTrusted(NodeId peer) {
            return scores.applyAsDouble(peer) >= 0.05;
        }

        void start() {
            FeeCore core =
                    new FeeCore(settings, REALM, ProofCycles.ofSeconds(60), this, random, disk.rows(FeeCore.TABLES));
            assertThat(core.unreadable()).isZero();
            LayerCore<FeeInput, FeeEffect> forgetful = (input, clocks, out) -> core.step(input, clocks, effect -> {
                if (!(effect instanceof FeeEffect.Persist(List<Write> writes)
                        && writes.stream().anyMatch(write -> write.table().equals(FeeCore.LOCKS)))) {
                    out.add(effect);
                }
            });
            loop = new SimulatedLoop<>(hasty ? forgetful : core, disk, host.start(), this::carryOut);
            loop.tell(new FeeInput.Attached(id()));
            loop.repeat(new FeeInput.Tick(), 1_000);
        }

        void kill() {
            host.kill();
            List.copyOf(links.keySet()).forEach(peer -> cut(this, peer));
        }

        void tell(FeeInput input) {
            loop.tell(input);
        }

        <A> A ask(Function<Ask<A>, FeeInput> question) {
            List<A> answer = new ArrayList<>();
            tell(question.apply(answer::add));
            time.passMillis(5);
            return answer.getFirst();
        }

        private void carryOut(FeeEffect effect) {
            switch (effect) {
                case FeeEffect.Send(NodeId peer, FeeMessage message) ->
                    links.keySet().stream()
                            .filter(to -> to.id().equals(peer))
                            .findFirst()
                            .filter(to -> tap.passes(this, to, message))
                            .ifPresent(to -> say(to, message));
                case FeeEffect.Sign it -> loop.schedule(it.signedBy(key), 1);
                case FeeEffect.AskWallet(Bill bill) ->
                    loop.schedule(new FeeInput.WalletAnswered(bill, wallet.apply(bill)), 50);
                case FeeEffect.Reply<?> reply -> reply.deliver();
                case FeeEffect.TellStance it -> stance = it.stance();
                case FeeEffect.Limit(CreditLimit limit) -> limits.put(limit.peer(), limit);
                case FeeEffect.Penalise it -> penalties.add(it.reason());
                case FeeEffect.Refused it -> refusals.add(it.reason());
                case FeeEffect.Persist _ -> {}
            }
        }

        void say(Node to, FeeMessage message) {
            byte[] payload = message.encode();
            Optional.ofNullable(links.get(to))
                    .ifPresent(wire -> wire.send(
                            payload.length, () -> to.tell(new FeeInput.FrameIn(id(), message.number(), payload))));
        }

        /** What its plane would still carry for the peer. */
        long mayEarn(Node from) {
            CreditLimit limit = limits.get(from.id());
            return limit == null ? 0 : limit.mayEarn();
        }

        FeeStatement statement() {
            return ask(FeeInput.AskStatement::new);
        }

        FeeStatement.PeerAccount account(Node peer) {
            return statement().accounts().stream()
                    .filter(account -> account.peer().equals(peer.id()))
                    .findFirst()
                    .orElse(new FeeStatement.PeerAccount(peer.id(), 0, 0, 0, 0, 0, false));
        }

        long isOwedBy(Node peer) {
            return account(peer).balance();
        }
    }

    FeeMesh(int size, long seed, IntFunction<FeeSettings> settings) {
        this.random = new Random(seed);
        IntStream.range(0, size).forEach(number -> nodes.add(new Node(number, settings.apply(number))));
        nodes.forEach(Node::start);
    }

    FeeMesh(int size) {
        this(size, 1, _ -> FeeSettings.DEFAULT);
    }

    Node node(int number) {
        return nodes.get(number);
    }

    /** Each with the next, and the last with the first, where both run and no link stands. */
    FeeMesh circle() {
        for (int i = 0; i < nodes.size(); i++) {
            link(node(i), node((i + 1) % nodes.size()));
        }
        pass(200);
        return this;
    }

    void link(Node a, Node b) {
        if (a.host.isAlive() && b.host.isAlive() && !a.links.containsKey(b)) {
            a.links.put(b, new SimulatedWire(time, () -> 1_000L * (5 + random.nextInt(40))));
            b.links.put(a, new SimulatedWire(time, () -> 1_000L * (5 + random.nextInt(40))));
            a.tell(new FeeInput.LinkUp(b.id()));
            b.tell(new FeeInput.LinkUp(a.id()));
        }
    }

    void cut(Node a, Node b) {
        if (a.links.containsKey(b)) {
            a.links.remove(b).cut();
            b.links.remove(a).cut();
            a.limits.remove(b.id());
            b.limits.remove(a.id());
            a.tell(new FeeInput.LinkDown(b.id()));
            b.tell(new FeeInput.LinkDown(a.id()));
        }
    }

    /** A circuit of one hop, counted at both ends. */
    void serve(Node user, Node server, long units) {
        user.tell(new FeeInput.Counted(new FareCount(server.id(), 0, 0, units, units, 0, false)));
        server.tell(new FeeInput.Counted(new FareCount(user.id(), units, units, 0, 0, 0, false)));
    }

    void pass(long millis) {
        time.passMillis(millis);
    }
}
