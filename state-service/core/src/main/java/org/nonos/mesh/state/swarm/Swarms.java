package org.nonos.mesh.state.swarm;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.message.StreamMessage.GetHave;
import org.nonos.mesh.state.message.StreamMessage.Have;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.message.StreamMessage.Role;
import org.nonos.mesh.state.message.SwarmCodec;
import org.nonos.mesh.state.message.SwarmOffer;
import org.nonos.mesh.state.time.TimeOfDay;

/**
 * Answers GET_HAVE for all capsules, and says which requests a busy holder declines. Everything here lies in memory. A
 * stream that never sends GET_HAVE, such as that of a range, is unknown here and is declined nothing.
 */
public final class Swarms {

    /** A leg in a swarm asks for this many shards at first, and for more only as answers arrive. */
    public static final int FIRST_WINDOW = 4;

    static final int MAX_CROWDS = 64;

    /** A stream can make this node verify one signature in this time. */
    private static final long JOIN_GAP_MILLIS = 10_000;

    private final Catalogue catalogue;
    private final TimeOfDay time;
    private final RandomGenerator random;
    private final int maxStreams;
    private final PeerOffers peerOffers;
    private final Map<Bytes32, Crowd> crowds = new BoundedMap<>(MAX_CROWDS);
    private final LinkedHashMap<Long, AskingStream> streams = new LinkedHashMap<>();

    /** There is at most one entry for each running fetch. */
    private final Map<Bytes32, PartialCopy> copies = new HashMap<>();

    private static final class AskingStream {
        final Bytes32 capsuleId;
        final Bytes32 name;
        final Crowd crowd;
        final Crowd.Fetch fetch;
        Need need = Need.UNAWARE;
        long mayJoinAtMillis = Long.MIN_VALUE;
        long shards;

        AskingStream(Bytes32 capsuleId, Bytes32 name, Crowd crowd, Crowd.Fetch fetch) {
            this.name = name;
            this.capsuleId = capsuleId;
            this.crowd = crowd;
            this.fetch = fetch;
        }
    }

    public Swarms(Catalogue catalogue, Limits limits, TimeOfDay time, RandomGenerator random) {
        this.peerOffers = new PeerOffers(time, random);
        this.catalogue = catalogue;
        // The end of a stream may be reported after the next stream has taken its place.
        this.maxStreams = 2 * limits.maxServedStreams();
        this.time = time;
        this.random = random;
    }

    public PeerOffers peerOffers() {
        return peerOffers;
    }

    /** Serves from a public fetch until {@link #fetchEnded}. */
    public void fetchBegan(Bytes32 capsuleId, PartialCopy copy) {
        copies.put(capsuleId, copy);
    }

    public void fetchEnded(Bytes32 capsuleId, boolean asMember) {
        if (copies.remove(capsuleId) != null && asMember) {
            crowd(catalogue.offeredName(capsuleId)).finishedAsMember(time.steadyMillis());
        }
    }

    /** Returns the incomplete copy of a capsule, if other nodes may know of that copy. */
    public Optional<PartialCopy> partialCopy(Bytes32 capsuleId) {
        return Optional.ofNullable(copies.get(capsuleId)).filter(_ -> catalogue.mayServe(capsuleId));
    }

    /** Refers others to a member from which this node's own public fetch has got a shard. */
    public void recommend(SwarmOffer offer) {
        crowd(offer.capsuleId()).members().add(offer);
    }

    private Crowd crowd(Bytes32 capsuleId) {
        return crowds.computeIfAbsent(
                capsuleId, _ -> new Crowd(new MemberTable(catalogue.established()::among, random)));
    }

    /**
     * Answers for a capsule that this node serves, whole or in part.
     *
     * @param name is what the asker's offers call the capsule. The readers of each zone form a crowd of their own
     */
    public Have answer(
            long number, GetHave asked, Bytes32 capsuleId, Bytes32 name, ShardLayout layout, Effects<StateEffect> out) {
        long nowMillis = time.steadyMillis();
        AskingStream stream = stream(number, capsuleId).orElseGet(() -> open(number, asked, capsuleId, name));
        Crowd crowd = stream.crowd;
        stream.need = asked.need();
        crowd.asked(stream.fetch, asked.need(), nowMillis);
        join(stream, asked.offer(), out);
        Role role = roleOn(stream);
        boolean admitted = crowd.admit(stream.fetch, role, nowMillis) || role == Role.HOLDER;
        int from = Math.min(layout.generations(), asked.page() * SwarmCodec.PAGE_GENERATIONS);
        int to = Math.min(layout.generations(), from + SwarmCodec.BITMAP_GENERATIONS);
        BitSet offered = switch (role) {
            case HOLDER -> new BitSet();
            case BUSY_HOLDER ->
                admitted ? crowd.offered(stream.fetch, asked.need(), from, to, nowMillis) : new BitSet();
            case MEMBER ->
                partialCopy(capsuleId).map(copy -> copy.generations(from, to)).orElseGet(() -> all(to - from));
        };
        List<byte[]> referrals =
                role == Role.HOLDER ? List.of() : crowd.referrals(stream.fetch, role, time.nowMillis());
        int rate = role == Role.BUSY_HOLDER ? crowd.fairShardsPerSecond() : 0;
        return new Have(asked.request(), role, admitted, rate, offered, referrals);
    }

    private static BitSet all(int count) {
        BitSet all = new BitSet();
        all.set(0, count);
        return all;
    }

    private Optional<AskingStream> stream(long number, Bytes32 capsuleId) {
        return Optional.ofNullable(streams.get(number)).filter(stream -> stream.capsuleId.equals(capsuleId));
    }

    private AskingStream open(long number, GetHave asked, Bytes32 capsuleId, Bytes32 name) {
        AskingStream earlier = streams.get(number);
        streamEnded(number);
        if (streams.size() >= maxStreams) {
            streamEnded(streams.firstEntry().getKey());
        }
        Crowd crowd = crowd(name);
        AskingStream stream =
                new AskingStream(capsuleId, name, crowd, crowd.streamOpened(asked.ticket(), time.steadyMillis()));
        if (earlier != null) {
            stream.mayJoinAtMillis = earlier.mayJoinAtMillis;
        }
        streams.put(number, stream);
        return stream;
    }

    public void streamEnded(long number) {
        AskingStream stream = streams.remove(number);
        if (stream != null) {
            stream.crowd.streamEnded(stream.fetch);
        }
    }

    private void join(AskingStream stream, byte[] encoded, Effects<StateEffect> out) {
        if (encoded.length == 0 || time.steadyMillis() < stream.mayJoinAtMillis) {
            return;
        }
        stream.mayJoinAtMillis = time.steadyMillis() + JOIN_GAP_MILLIS;
        SwarmOffer.decode(encoded)
                .asOptional()
                .filter(offer -> offer.capsuleId().equals(stream.name) && offer.isValidAt(time.nowMillis()))
                .ifPresentOrElse(
                        offer -> stream.crowd.joined(stream.fetch, offer),
                        () -> out.add(new StateEffect.Refused("bad-swarm-offer")));
    }

    private Role roleOn(AskingStream stream) {
        return copies.containsKey(stream.capsuleId)
                ? Role.MEMBER
                : stream.crowd.roleTowards(stream.fetch, time.steadyMillis());
    }

    /** Decides on a request for a shard that this node has. */
    public boolean servesShard(long number, Bytes32 capsuleId, int generation) {
        return stream(number, capsuleId)
                .map(stream -> servesShard(stream, generation))
                .orElse(true);
    }

    private boolean servesShard(AskingStream stream, int generation) {
        boolean serves =
                stream.crowd.serves(stream.fetch, roleOn(stream), stream.need, generation, time.steadyMillis());
        if (serves && stream.need != Need.UNAWARE && ++stream.shards > FIRST_WINDOW) {
            stream.crowd.measure(time.steadyMillis());
        }
        return serves;
    }

    /** A fetch that knows of the crowd asks a busy holder for padding only if it has no other source. */
    public boolean servesPadding(long number, Bytes32 capsuleId) {
        return stream(number, capsuleId)
                .filter(stream -> stream.need == Need.UNAWARE && roleOn(stream) == Role.BUSY_HOLDER)
                .isEmpty();
    }
}
