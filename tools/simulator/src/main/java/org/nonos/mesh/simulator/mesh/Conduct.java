package org.nonos.mesh.simulator.mesh;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.RollMessage;
import org.nonos.mesh.state.message.StreamMessage;

/** The program that a node runs: the one that ships, or that one with something hostile planted around its cores. */
enum Conduct {
    HONEST,

    /** Links, beacons and announces like anybody, but hands over no gossip item and no cell. */
    SILENT {
        @Override
        boolean sends(Layer layer, int message) {
            return layer != Layer.GATEWAY && !(layer == Layer.GOSSIP && message == GossipFrame.Push.MESSAGE);
        }
    },

    /** Fetches every fourth capsule that it hears of and serves false shards of it; slanders its honest peers each hour. */
    LYING {
        @Override
        void begin(SimulatedNode node) {
            every(
                    node,
                    HOUR_MICROS,
                    () -> List.copyOf(node.links().values()).stream()
                            .map(SimulatedLink::to)
                            .filter(SimulatedNode::isHonest)
                            .forEach(
                                    peer -> node.program().observe(peer.id(), EvidenceClass.RELAY, 0, 100, "slander")));
        }

        @Override
        void heard(SimulatedNode node, GossipItem item) {
            if (item.kind() == GossipKind.MANIFEST && node.random().nextInt(4) == 0) {
                Bytes32 capsule = Manifest.decode(item.payload())
                        .asOptional()
                        .orElseThrow()
                        .capsuleId();
                node.after(10_000_000, () -> node.program().state().fetch(capsule, begun -> {}));
            }
        }

        @Override
        byte[] serves(byte[] shard) {
            byte[] changed = shard.clone();
            changed[0] ^= 1;
            return changed;
        }
    },

    /** Pushes a frame full of items at every peer each minute: one signed event that nobody wants, the rest forged. */
    FLOODING {
        @Override
        void begin(SimulatedNode node) {
            every(node, MINUTE_MICROS, () -> {
                List<GossipItem> items = IntStream.range(0, GossipFrameCodec.MAX_ITEMS)
                        .mapToObj(i -> event(node, i))
                        .toList();
                node.send(
                        List.copyOf(node.links().keySet()),
                        Layer.GOSSIP,
                        GossipFrame.Push.MESSAGE,
                        GossipFrameCodec.encode(new GossipFrame.Push(items, 0)));
            });
        }

        private static GossipItem event(SimulatedNode node, int number) {
            byte[] event = OperatorEvent.sign(
                            node.key(), node.clocks().wallMillis(), "flood-" + number, new TreeMap<>())
                    .encode();
            if (number > 0) {
                event[event.length - 1] ^= 1;
            }
            return new GossipItem(GossipKind.OPERATOR_EVENT, event);
        }
    },

    /** Every ten minutes attests a capsule that does not exist, and praises the other farming nodes. */
    FARMING {
        @Override
        void begin(SimulatedNode node) {
            every(node, 10 * MINUTE_MICROS, () -> {
                byte[] capsule = new byte[Bytes32.LENGTH];
                node.random().nextBytes(capsule);
                node.program().attest(Bytes32.of(capsule));
                node.network().nodes().stream()
                        .filter(other -> other != node && other.conduct() == this)
                        .forEach(other -> node.program().observe(other.id(), EvidenceClass.RELAY, 100, 0, "praise"));
            });
        }
    },

    /** This node tells a swarm that it has every generation, and refuses those that it lacks. */
    FALSE_BITMAPS {
        @Override
        Optional<StreamMessage> answers(SimulatedNode node, StreamMessage honest) {
            return Optional.of(SwarmLies.offerEverything(honest));
        }
    },

    /** This node refers a swarm to nodes that do not exist. */
    FALSE_REFERRALS {
        @Override
        Optional<StreamMessage> answers(SimulatedNode node, StreamMessage honest) {
            return Optional.of(SwarmLies.referToNobody(node, honest));
        }
    },

    /** This node refers a swarm to a node that has made no offer. */
    FORGED_REFERRALS {
        @Override
        Optional<StreamMessage> answers(SimulatedNode node, StreamMessage honest) {
            return Optional.of(SwarmLies.forgeReferrals(node, honest));
        }
    },

    /** This node serves indexes with true hashes and false checksums, so that an update finds nothing to reuse. */
    FALSE_CHECKSUMS {
        @Override
        Optional<StreamMessage> answers(SimulatedNode node, StreamMessage honest) {
            return Optional.of(SwarmLies.falsifyChecksums(honest));
        }
    },

    /** This node corrupts every shard that it serves. */
    FALSE_SHARDS {
        @Override
        byte[] serves(byte[] shard) {
            return LYING.serves(shard);
        }
    },

    /** This node joins a swarm, but then offers and serves nothing. */
    TAKING {
        @Override
        Optional<StreamMessage> answers(SimulatedNode node, StreamMessage honest) {
            return Optional.of(SwarmLies.giveNothing(honest));
        }
    },

    /** This node serves nothing either, and tells busy holders that they must decline none of its requests. */
    GREEDY {
        @Override
        Optional<StreamMessage> answers(SimulatedNode node, StreamMessage honest) {
            return TAKING.answers(node, honest);
        }

        @Override
        StreamMessage asks(StreamMessage honest) {
            return SwarmLies.demandEverything(honest);
        }
    },

    /** This node offers every generation, and then answers no other request. */
    STALLING {
        @Override
        Optional<StreamMessage> answers(SimulatedNode node, StreamMessage honest) {
            return FALSE_BITMAPS.answers(node, honest).filter(StreamMessage.Have.class::isInstance);
        }
    },

    /**
     * One of {@link FalseIdentities}: relays every circuit, so as to be on many, but is silent as a directory, point or mirror. It stores
     * nothing of the mesh, so that hundreds fit into a run.
     */
    SYBIL {
        @Override
        boolean receives(Layer layer, int message) {
            return layer == Layer.ROUTING && RECORD_MESSAGES.contains(message);
        }

        @Override
        boolean servesStreams() {
            return false;
        }
    };

    private static final Set<Integer> RECORD_MESSAGES =
            Set.of(new RollMessage.AskRecord().number(), new RollMessage.OwnRecord(new byte[0]).number());

    private static final long MINUTE_MICROS = 60_000_000;
    private static final long HOUR_MICROS = 60 * MINUTE_MICROS;

    /** Its process has started. */
    void begin(SimulatedNode node) {}

    /** Its gossip has delivered something. */
    void heard(SimulatedNode node, GossipItem item) {}

    /** Whether it lets out what a core wants sent; cells count as the gateway's. */
    boolean sends(Layer layer, int message) {
        return true;
    }

    boolean receives(Layer layer, int message) {
        return true;
    }

    boolean servesStreams() {
        return true;
    }

    /** What it hands out for a shard. */
    byte[] serves(byte[] shard) {
        return shard;
    }

    /** Returns what the node sends in place of an answer of its state layer, or nothing if it stays silent. */
    Optional<StreamMessage> answers(SimulatedNode node, StreamMessage honest) {
        return Optional.of(honest);
    }

    /** Returns what the node sends in place of a request of its state layer. */
    StreamMessage asks(StreamMessage honest) {
        return honest;
    }

    private static void every(SimulatedNode node, long periodMicros, Runnable act) {
        node.after(periodMicros, () -> {
            act.run();
            every(node, periodMicros, act);
        });
    }
}
