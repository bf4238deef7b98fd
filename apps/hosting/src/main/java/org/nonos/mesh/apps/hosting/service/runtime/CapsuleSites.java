package org.nonos.mesh.apps.hosting.service.runtime;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.site.Caches;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.runner.CapsuleSettings;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.publisher.Mono;

/** Opens site capsules, whose files stay on the state layer's disk. Calls block. */
public final class CapsuleSites {

    /** Any web page can make a browser ask for a capsule, so a larger one is fetched only at the operator's command. */
    private static final long MAX_UNASKED_BYTES = SandboxMessage.MOST_CAPSULE_BYTES;

    private static final int MAX_CACHED_CHUNKS = 256;
    private static final int MIN_WEIGHT = 4_096;
    private static final Duration IDLE = Duration.ofMinutes(5);

    private record ChunkId(Bytes32 capsule, long start) {}

    private final CapsuleClient capsules;
    private final SandboxPool sandboxes;
    private final Cache<ChunkId, ByteString> chunks = CacheBuilder.newBuilder()
            .maximumSize(MAX_CACHED_CHUNKS)
            .expireAfterAccess(IDLE)
            .build();
    private final Cache<Bytes32, Optional<CapsuleSite>> sites = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(2L * ZipIndex.MAX_MEMBERS)
            .weigher((Bytes32 _, Optional<CapsuleSite> site) ->
                    MIN_WEIGHT + site.map(it -> it.zip().size()).orElse(0))
            .build();

    CapsuleSites(CapsuleClient capsules, SandboxPool sandboxes) {
        this.capsules = capsules;
        this.sandboxes = sandboxes;
    }

    /** What a capsule is and asks for. Fetches it if need be; only a program gets a sandbox. */
    public SandboxMessage.Opened describe(Bytes32 id) {
        return capsules.leased(id, () -> {
            capsules.hold(id, Long.MAX_VALUE);
            return find(id).isPresent()
                    ? new SandboxMessage.Opened(
                            CapsuleKind.SITE,
                            false,
                            false,
                            CapsuleSettings.usual(CapsuleKind.SITE).memoryMib(),
                            true)
                    : sandboxes.describeAllowed(id).blockOptional().orElseThrow();
        });
    }

    /** For a browser on this machine. */
    public Site view(Bytes32 id) {
        return find(id).orElseThrow(() -> new CallFailure(
                CallFailure.Kind.UNPROCESSABLE,
                ErrorCodes.NOT_RUNNABLE,
                "This capsule is not a site. Save it with mesh get or, if it contains a program, use"
                        + " mesh capsule run or mesh capsule start."));
    }

    /** Returns nothing for a capsule of another kind. */
    public Optional<Site> viewIfSite(Bytes32 id) {
        return find(id).map(Site.class::cast);
    }

    /** Empty for a capsule of another kind. */
    Optional<CapsuleSite> find(Bytes32 id) {
        // The caches outlast the copy that a denial deletes.
        capsules.denial(id).flatMap(Mono::error).block();
        return Caches.get(
                sites,
                id,
                () -> capsules.leased(id, () -> {
                    try {
                        return CapsuleSite.open(id, new CapsuleBytes(id, hold(id)));
                    } catch (IOException e) {
                        throw SandboxPool.notRunnable(
                                String.valueOf(e.getMessage()).replaceAll("\\p{C}", " "));
                    }
                }));
    }

    /** Returns the length. */
    private long hold(Bytes32 id) {
        CapsuleView known = capsules.lookUp(id);
        if (!known.getHeld() && known.getLength() > MAX_UNASKED_BYTES) {
            throw CallFailure.conflict(
                    ErrorCodes.CAPSULE_NOT_HELD,
                    "This capsule has " + DiskRoom.text(known.getLength())
                            + ", which is too large to fetch automatically; run mesh open " + id.hex());
        }
        return capsules.hold(id, Long.MAX_VALUE).getLength();
    }

    private ByteString load(ChunkId chunk) {
        Supplier<ByteString> read = () -> capsules.range(chunk.capsule(), chunk.start(), ShardLayout.CHUNK_BYTES);
        try {
            return read.get();
        } catch (StatusRuntimeException e) {
            if (!Set.of(Status.Code.FAILED_PRECONDITION, Status.Code.NOT_FOUND)
                    .contains(e.getStatus().getCode())) {
                throw e;
            }
            // A capsule that is only viewed may have been evicted.
            return capsules.leased(chunk.capsule(), () -> {
                hold(chunk.capsule());
                return read.get();
            });
        }
    }

    /** Frees what has not been used for a while. */
    void sweep() {
        chunks.cleanUp();
    }

    private final class CapsuleBytes implements ArchiveBytes {
        private final Bytes32 id;
        private final long capsuleBytes;

        CapsuleBytes(Bytes32 id, long capsuleBytes) {
            this.id = id;
            this.capsuleBytes = capsuleBytes;
        }

        @Override
        public long length() {
            return capsuleBytes;
        }

        @Override
        public void read(long position, byte[] target, int offset, int length) {
            for (int done = 0; done < length; ) {
                int from = (int) ((position + done) % ShardLayout.CHUNK_BYTES);
                int count = Math.min(length - done, ShardLayout.CHUNK_BYTES - from);
                ChunkId chunk = new ChunkId(id, position + done - from);
                Caches.get(chunks, chunk, () -> load(chunk))
                        .substring(from, from + count)
                        .copyTo(target, offset + done);
                done += count;
            }
        }
    }
}
