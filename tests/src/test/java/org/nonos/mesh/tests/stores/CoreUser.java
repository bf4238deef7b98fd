package org.nonos.mesh.tests.stores;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.LayerCore;

/** Runs a layer's core as its loop does: the writes of a step are committed before any other effect is carried out. */
abstract class CoreUser<I, E> extends StoreUser {
    LayerCore<I, E> core;

    CoreUser(Device device) {
        super(device);
    }

    void carryOut(E effect) {}

    final void tell(I input) {
        List<E> effects = new ArrayList<>();
        core.step(input, device.clocks(), effects::add);
        store.commit(effects.stream()
                .filter(Durable.class::isInstance)
                .flatMap(effect -> ((Durable) effect).writes().stream())
                .toList());
        for (E effect : effects) {
            if (effect instanceof Answered<?> answer) {
                answer.deliver();
            } else {
                carryOut(effect);
            }
        }
    }

    final <A> A ask(Function<Ask<A>, I> question) {
        List<A> answers = new ArrayList<>();
        tell(question.apply(answers::add));
        return answers.getFirst();
    }
}
