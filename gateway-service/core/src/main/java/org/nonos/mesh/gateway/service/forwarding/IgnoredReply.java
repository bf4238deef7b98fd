package org.nonos.mesh.gateway.service.forwarding;

import io.grpc.stub.StreamObserver;
import org.nonos.mesh.local.shared.Empty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** For a call to routing whose failure needs no repair. */
record IgnoredReply(String failure) implements StreamObserver<Empty> {

    private static final Logger LOG = LoggerFactory.getLogger(IgnoredReply.class);

    @Override
    public void onNext(Empty value) {}

    @Override
    public void onError(Throwable error) {
        LOG.debug("{}: {}", failure, error.toString());
    }

    @Override
    public void onCompleted() {}
}
