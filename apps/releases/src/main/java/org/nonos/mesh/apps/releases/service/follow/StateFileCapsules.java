package org.nonos.mesh.apps.releases.service.follow;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleClient;
import org.nonos.mesh.apps.releases.file.FileCapsules;
import org.nonos.mesh.apps.sharing.service.zone.StateCopies;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.CarriedRecords;
import org.nonos.mesh.local.state.ImportPart;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.file.FileRecords;

/** Reads and stores the capsules of release files in the state layer, a part at a time. */
record StateFileCapsules(CapsuleClient capsules, LayerCalls layers) implements FileCapsules {

    private static final int READ_BYTES = 1 << 20;

    @Override
    public Optional<FileRecords.Capsule> held(Bytes32 id) {
        return capsules.find(id).filter(CapsuleView::getHeld).map(view -> {
            if (view.getWithdrawn()) {
                throw CallFailure.conflict(ErrorCodes.CONFLICT, "The publisher has withdrawn this capsule.");
            }
            // The state layer compares a proof with the content before it releases a byte.
            capsules.range(id, 0, 1);
            CarriedRecords records = capsules.state().capsuleRecords(CapsuleClient.about(id));
            return new FileRecords.Capsule(
                    Manifest.reread(records.getSignedManifest().toByteArray())
                            .asOptional()
                            .orElseThrow(),
                    records.getReceiptsList().stream()
                            .limit(Cargo.MAX_RECEIPTS)
                            .map(ByteString::toByteArray)
                            .toList());
        });
    }

    @Override
    public boolean isOffered(Bytes32 id) {
        return capsules.find(id).filter(CapsuleView::getOffered).isPresent();
    }

    @Override
    public InputStream content(FileRecords.Capsule capsule) {
        return new InputStream() {
            private InputStream part = InputStream.nullInputStream();
            private long offset;

            @Override
            public int read() throws IOException {
                return current().read();
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                return current().read(bytes, from, length);
            }

            private InputStream current() throws IOException {
                if (part.available() == 0 && offset < capsule.length()) {
                    ByteString next = capsules.range(capsule.id(), offset, READ_BYTES);
                    offset += next.size();
                    part = next.newInput();
                }
                return part;
            }
        };
    }

    @Override
    public Upload begin(FileRecords.Capsule capsule, Terms terms) {
        ImportPart.Builder first =
                ImportPart.newBuilder().setClaimed(terms.claimed()).setUnlisted(!terms.listed());
        terms.key().ifPresent(it -> first.setAccessKey(StateCopies.bytes(it.secret())));
        first.getRecordsBuilder()
                .setSignedManifest(ByteString.copyFrom(capsule.manifest().encode()))
                .addAllReceipts(
                        capsule.receipts().stream().map(ByteString::copyFrom).toList());
        ImportUpload upload = new ImportUpload(
                StateGrpc.newBlockingV2Stub(layers.channel(Layer.STATE)).importCapsule());
        upload.send(first.build());
        return upload;
    }

    @Override
    public void claim(String owner, Set<Bytes32> needed, boolean listed) {
        capsules.claim(owner, needed, Set.of(), listed);
    }

    @Override
    public Set<String> owners() {
        return capsules.owners();
    }

    /** Each write waits until the state layer takes more. */
    private record ImportUpload(BlockingClientCall<ImportPart, CapsuleView> call) implements Upload {

        @Override
        public void write(byte[] content) {
            send(ImportPart.newBuilder()
                    .setData(UnsafeByteOperations.unsafeWrap(content))
                    .build());
        }

        void send(ImportPart part) {
            try {
                if (!call.write(part)) {
                    throw CallFailure.away("The state layer has ended the import.");
                }
            } catch (StatusException e) {
                throw e.getStatus().asRuntimeException(e.getTrailers());
            } catch (InterruptedException _) {
                throw ZoneFailure.interrupted();
            }
        }

        @Override
        public void commit() {
            try {
                call.halfClose();
                while (call.hasNext()) {
                    call.read();
                }
            } catch (StatusException e) {
                throw e.getStatus().asRuntimeException(e.getTrailers());
            } catch (InterruptedException _) {
                throw ZoneFailure.interrupted();
            }
        }

        @Override
        public void close() {
            call.cancel("the import has ended", null);
        }
    }
}
