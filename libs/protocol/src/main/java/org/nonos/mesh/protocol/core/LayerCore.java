package org.nonos.mesh.protocol.core;

import java.util.ArrayList;
import java.util.List;

/**
 * A layer of the node: a {@link Core} that knows both clocks. Each of the six layers is one.
 *
 * <p>What all layers have in common has one form, which the service kit carries out in one place:
 *
 * <table>
 *   <caption>Common forms</caption>
 *   <tr><td>{@link Durable}</td><td>an effect that is on the disk before anything after it is carried out</td></tr>
 *   <tr><td>{@link Answered}</td><td>the answer to an {@link Ask} that an input brought</td></tr>
 *   <tr><td>{@link Signing}</td><td>something to sign, whose signature comes back as an input</td></tr>
 *   <tr><td>{@link Question}</td><td>an input that only asks</td></tr>
 *   <tr><td>{@link FromAfar}</td><td>an input that peers and strangers cause</td></tr>
 * </table>
 */
public interface LayerCore<I, E> extends Core<I, E> {

    /** Takes one input; what it wants done goes to {@code out}, which is not kept. */
    void step(I input, Clocks clocks, Effects<E> out);

    /**
     * For how long from now a tick would find nothing to do, unless another input comes first. Whoever ticks a core at a
     * fixed rate may leave out the ticks of this time; more ticks never harm. Asked after every step, so it takes
     * constant time.
     *
     * @return 0 if the next tick is needed
     */
    default long idleMillis(Clocks clocks) {
        return 0;
    }

    /** As with two clocks that agree. */
    @Override
    default List<E> step(I input, long nowMillis) {
        List<E> effects = new ArrayList<>();
        step(input, Clocks.at(nowMillis), effects::add);
        return effects;
    }
}
