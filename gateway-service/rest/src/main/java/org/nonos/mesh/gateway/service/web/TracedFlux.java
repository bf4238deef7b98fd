package org.nonos.mesh.gateway.service.web;

import org.nonos.mesh.kit.trace.TraceContext;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.util.context.Context;

/**
 * Subscribes to a source and delivers its signals within a trace. Reactor's automatic context propagation would do this too,
 * but for every operator in the JVM, including those that move content.
 */
final class TracedFlux<T> extends FluxOperator<T, T> {

    private final TraceContext trace;

    TracedFlux(Flux<T> source, TraceContext trace) {
        // Operator fusion would let values bypass onNext.
        super(source.hide());
        this.trace = trace;
    }

    @Override
    public void subscribe(CoreSubscriber<? super T> subscriber) {
        trace.run(() -> source.subscribe(new CoreSubscriber<T>() {
            @Override
            public Context currentContext() {
                return subscriber.currentContext();
            }

            @Override
            public void onSubscribe(Subscription subscription) {
                subscriber.onSubscribe(subscription);
            }

            @Override
            public void onNext(T value) {
                trace.run(() -> subscriber.onNext(value));
            }

            @Override
            public void onError(Throwable failure) {
                trace.run(() -> subscriber.onError(failure));
            }

            @Override
            public void onComplete() {
                trace.run(subscriber::onComplete);
            }
        }));
    }
}
