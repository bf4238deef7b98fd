package org.nonos.mesh.proof.bn254;

import java.util.ArrayList;
import java.util.List;

/**
 * The tangents and chords that Miller's algorithm meets for one point of G2. They do not depend on the other point of
 * the pairing, so a key computes its own once. They take about 26 kB.
 */
final class Lines {

    /** One step of the loop doubles the running point, or adds the named multiple of the point Q to it. */
    enum Step {
        DOUBLE,
        ADD,
        SUBTRACT,
        ADD_FROBENIUS,
        SUBTRACT_SECOND_FROBENIUS
    }

    /** These steps lead from Q to [6u + 2]Q + ψ(Q) - ψ²(Q), and never pass the identity. */
    static final List<Step> STEPS = steps();

    /** The line is y = slope * x - offset. */
    record Equation(Fp2 slope, Fp2 offset) {}

    private final List<Equation> lines = new ArrayList<>(STEPS.size());

    Lines(G2 of) {
        List<Fp2> rises = new ArrayList<>(STEPS.size());
        List<Point<Fp2>> path = new ArrayList<>(STEPS.size());
        Point<Fp2> at = of.point;
        for (Step step : STEPS) {
            if (step == Step.DOUBLE) {
                rises.add(at.x().squared().scaled(3));
                at = at.doubled();
            } else {
                Point<Fp2> addend = addend(step, of.point);
                rises.add(addend.y().times(at.z().squared()).times(at.z()).minus(at.y()));
                at = at.plus(addend);
            }
            path.add(at);
        }
        List<Fp2> inverses = Element.inverses(path.stream().map(Point::z).toList());
        for (int i = 0; i < path.size(); i++) {
            // Each line passes through the negative of its step's result.
            Fp2 inverse = inverses.get(i);
            Fp2 slope = rises.get(i).times(inverse);
            Fp2 scaledOffset = new Fp2.Sum()
                    .add(slope, path.get(i).x())
                    .add(inverse, path.get(i).y())
                    .finish();
            lines.add(new Equation(slope, scaledOffset.times(inverse.squared())));
        }
    }

    Equation at(int step) {
        return lines.get(step);
    }

    private static Point<Fp2> addend(Step step, Point<Fp2> point) {
        return switch (step) {
            case ADD -> point;
            case SUBTRACT -> point.negate();
            case ADD_FROBENIUS -> G2.frobenius(point);
            case SUBTRACT_SECOND_FROBENIUS -> G2.frobenius(G2.frobenius(point)).negate();
            case DOUBLE -> throw new IllegalArgumentException("a doubling has no addend");
        };
    }

    private static List<Step> steps() {
        int[] digits = Bn254.signedDigits(Bn254.polynomial(6, 2), 2);
        List<Step> steps = new ArrayList<>();
        for (int at = digits.length - 2; at >= 0; at--) {
            steps.add(Step.DOUBLE);
            if (digits[at] != 0) {
                steps.add(digits[at] > 0 ? Step.ADD : Step.SUBTRACT);
            }
        }
        steps.add(Step.ADD_FROBENIUS);
        steps.add(Step.SUBTRACT_SECOND_FROBENIUS);
        return List.copyOf(steps);
    }
}
