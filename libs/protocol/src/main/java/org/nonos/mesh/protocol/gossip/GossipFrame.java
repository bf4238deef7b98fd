package org.nonos.mesh.protocol.gossip;

import java.util.Arrays;
import java.util.List;
import org.nonos.mesh.protocol.layer.GossipKind;

/** The frames of layer GOSSIP between two linked peers. {@link GossipFrameCodec} writes and reads them. */
public sealed interface GossipFrame {

    /** The link-level message number, as in {@code Frame}. */
    int message();

    /**
     * First frame each way, again after a restart.
     *
     * @param salt with which the sender of this frame wants ids salted that are announced to it
     * @param answered true when the sender already holds the receiver's HELLO; false asks for one
     */
    record Hello(long salt, boolean answered) implements GossipFrame {
        public static final int MESSAGE = 1;

        @Override
        public int message() {
            return MESSAGE;
        }
    }

    /**
     * Items themselves.
     *
     * @param items at most {@link GossipFrameCodec#MAX_ITEMS}
     * @param skipped items of kinds that this node does not know
     */
    record Push(List<GossipItem> items, int skipped) implements GossipFrame {
        public static final int MESSAGE = 2;

        public Push {
            items = List.copyOf(items);
        }

        @Override
        public int message() {
            return MESSAGE;
        }
    }

    /** Names of items that the sender holds and has verified, salted with the receiver's salt. */
    record Announce(List<Long> saltedIds) implements GossipFrame {
        public static final int MESSAGE = 3;

        public Announce {
            saltedIds = List.copyOf(saltedIds);
        }

        @Override
        public int message() {
            return MESSAGE;
        }
    }

    /** Asks for announced items, by the names under which they were announced. */
    record Pull(List<Long> saltedIds) implements GossipFrame {
        public static final int MESSAGE = 4;

        public Pull {
            saltedIds = List.copyOf(saltedIds);
        }

        @Override
        public int message() {
            return MESSAGE;
        }
    }

    /**
     * For how long the items of the next {@link Announce} have been in the mesh. Who takes them would else offer them for a whole
     * lifetime again, and nodes that start would hand them to each other for ever.
     *
     * @param minutes one for each id, 0 to {@value #MOST_MINUTES}
     */
    record Ages(List<Integer> minutes) implements GossipFrame {
        public static final int MESSAGE = 8;
        public static final int MOST_MINUTES = 255;

        public Ages {
            minutes = List.copyOf(minutes);
        }

        @Override
        public int message() {
            return MESSAGE;
        }
    }

    /** Asks the receiver to announce items instead of pushing them. */
    record Choke() implements GossipFrame {
        public static final int MESSAGE = 5;

        @Override
        public int message() {
            return MESSAGE;
        }
    }

    /** Takes {@link Choke} back. */
    record Unchoke() implements GossipFrame {
        public static final int MESSAGE = 6;

        @Override
        public int message() {
            return MESSAGE;
        }
    }

    /**
     * The kinds that the sender can read. An announcement does not name the kind, so a node that is told of an item that it
     * cannot read pulls it, skips the answer, and takes the announcer for one that withholds.
     *
     * @param bits bit n stands for the kind with the number n
     */
    record Kinds(long bits) implements GossipFrame {
        public static final int MESSAGE = 7;

        /** Of a peer that does not say: 1 to 8. */
        public static final Kinds ASSUMED = new Kinds(0x1fe);

        /** Of this version. */
        public static final Kinds KNOWN = new Kinds(Arrays.stream(GossipKind.values())
                .mapToLong(kind -> 1L << kind.wireNumber())
                .sum());

        public boolean contains(GossipKind kind) {
            return (bits >>> kind.wireNumber() & 1) == 1;
        }

        @Override
        public int message() {
            return MESSAGE;
        }
    }
}
