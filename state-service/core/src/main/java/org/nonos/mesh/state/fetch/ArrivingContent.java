package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Behaviour;
import org.nonos.mesh.state.api.StateEffect.Counted;
import org.nonos.mesh.state.api.StateEffect.Happening;
import org.nonos.mesh.state.api.StateEffect.Observe;
import org.nonos.mesh.state.api.StateEffect.Refused;
import org.nonos.mesh.state.api.TransferProgress;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.fetch.GenerationWindow.Complete;
import org.nonos.mesh.state.fetch.GenerationWindow.Place;
import org.nonos.mesh.state.fetch.GenerationWindow.Taken;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.swarm.PartialCopy;

/** The shards of one fetch as they come: each is verified, and each generation that is complete goes to the sink. */
final class ArrivingContent {

    /** A swarm can have any number of sources, and only this many are listed. */
    private static final int MAX_HOLDERS = 256;

    private final Sink sink;
    private final PartialCopy copy;
    private final Manifest manifest;
    private final ShardLayout layout;
    private final GenerationWindow window;
    private final Set<NodeId> holders = new LinkedHashSet<>();
    private int verifiedChunks;
    private int rebuiltChunks;
    private int refusedShards;

    /** The disk, or a reader. */
    interface Sink {
        void accept(Complete generation, Effects<StateEffect> out);
    }

    ArrivingContent(Sink sink, Manifest manifest, GenerationWindow window, PartialCopy copy) {
        this.copy = copy;
        this.sink = sink;
        this.manifest = manifest;
        this.layout = manifest.description().layout();
        this.window = window;
    }

    /** False where the shard does not prove that it is what was asked for. */
    boolean take(NodeId holder, Place place, StreamMessage.Shard shard, Effects<StateEffect> out) {
        Optional<List<Bytes32>> hashes = ShardProof.check(manifest.description(), place, shard);
        if (hashes.isEmpty()) {
            refusedShards++;
            out.add(new Counted(Happening.SHARD_REFUSED, 1));
            return false;
        }
        if (holders.size() < MAX_HOLDERS) {
            holders.add(holder);
        }
        out.add(new Counted(Happening.SHARD_VERIFIED, 1));
        switch (window.take(place, shard.content(), hashes.get())) {
            case Taken.Kept() -> {}
            case Taken.Completed(Complete complete) -> {
                copy.proved(place.generation(), shard.path());
                store(complete, out);
            }
            case Taken.FalseParities() -> {
                out.add(new Refused("false-parities"));
                out.add(new Observe(manifest.description().publisher(), Behaviour.FALSE_CONTENT, "false-parities"));
            }
        }
        return true;
    }

    private void store(Complete complete, Effects<StateEffect> out) {
        verifiedChunks += (int)
                complete.chunks().stream().filter(chunk -> chunk.length > 0).count();
        rebuiltChunks += complete.rebuilt();
        out.add(new Counted(Happening.CHUNK_REBUILT, complete.rebuilt()));
        sink.accept(complete, out);
    }

    /** These generations are in the capsule's file. Returns the records that say so. */
    List<Write> stored(List<Integer> generations) {
        List<Write> writes = new ArrayList<>();
        for (int generation : generations) {
            window.stored(generation).ifPresent(hashes -> {
                writes.add(Tables.generation(manifest.capsuleId(), generation, hashes));
                copy.stored(generation);
            });
        }
        return writes;
    }

    /** Those from whom shards came. */
    List<NodeId> holders() {
        return List.copyOf(holders);
    }

    TransferProgress progress() {
        return new TransferProgress(
                window.storedBytes(),
                layout.length(),
                window.readableBytes(),
                verifiedChunks,
                rebuiltChunks,
                refusedShards,
                window.reusedBytes(),
                copy.servedBytes(),
                0);
    }
}
