package org.nonos.mesh.proof.bn254;

import java.util.ArrayList;
import java.util.List;

/** An immutable element of a field. Both groups use the same point formulas through this interface. */
interface Element<F extends Element<F>> {

    /** Returns {@code mine * this + theirs * other}. The two magnitudes must add up to at most 64. */
    F combine(int mine, F other, int theirs);

    F times(F other);

    F squared();

    /** Returns the inverse of an element that is not zero. */
    F inverse();

    /** Multiplies by a number whose magnitude is at most 64. */
    F scaled(int factor);

    boolean isZero();

    default F plus(F other) {
        return combine(1, other, 1);
    }

    default F minus(F other) {
        return combine(1, other, -1);
    }

    default F negate() {
        return scaled(-1);
    }

    /** Inverts elements that are not zero with a single inversion (Montgomery's trick). */
    static <F extends Element<F>> List<F> inverses(List<F> elements) {
        List<F> result = new ArrayList<>(elements);
        if (elements.isEmpty()) {
            return result;
        }
        for (int i = 1; i < result.size(); i++) {
            result.set(i, result.get(i - 1).times(elements.get(i)));
        }
        F inverse = result.getLast().inverse();
        for (int i = result.size() - 1; i > 0; i--) {
            result.set(i, inverse.times(result.get(i - 1)));
            inverse = inverse.times(elements.get(i));
        }
        result.set(0, inverse);
        return result;
    }
}
