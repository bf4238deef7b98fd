package org.nonos.mesh.routing.service;

import io.grpc.stub.ServerCallStreamObserver;
import org.nonos.mesh.kit.local.ViewWatchers;
import org.nonos.mesh.local.routing.StorerView;
import org.nonos.mesh.local.routing.StorersView;
import org.nonos.mesh.protocol.topology.Storers;

/** The layers that follow who keeps records. */
final class StorerWatchers {

    private final ViewWatchers<StorersView> watchers = new ViewWatchers<>("storers");

    private StorersView newest = StorersView.getDefaultInstance();

    synchronized void add(ServerCallStreamObserver<StorersView> observer) {
        observer.setOnReadyHandler(() -> watchers.ready(observer));
        observer.setOnCancelHandler(() -> {
            // Without a handler, writing to a watcher that has gone would throw.
        });
        watchers.add(observer, newest);
    }

    synchronized void changed(Storers storers) {
        StorersView.Builder view = StorersView.newBuilder()
                .setRadius(storers.radius())
                .setVerified(!storers.verified().isEmpty());
        for (Storers.Storer storer : storers.all()) {
            view.addStorers(StorerView.newBuilder()
                    .setNodeId(PlaneClient.bytes(storer.node()))
                    .setPlace(storer.place())
                    .setNetwork(storer.network()));
        }
        storers.established().bestFirst().forEach(it -> view.addEstablished(PlaneClient.bytes(it)));
        storers.substitutes().forEach(it -> view.addSubstitutes(PlaneClient.bytes(it)));
        newest = view.build();
        watchers.changed(newest);
    }

    void close() {
        watchers.close();
    }
}
