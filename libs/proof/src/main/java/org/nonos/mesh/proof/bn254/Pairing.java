package org.nonos.mesh.proof.bn254;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Computes products of optimal ate pairings.
 *
 * <p>Sources: F. Vercauteren, "Optimal Pairings" (IACR 2008/096), and M. Scott and others, "On the Final Exponentiation
 * for Calculating Pairings on Ordinary Elliptic Curves" (IACR 2008/490).
 */
final class Pairing {

    private static final int WINDOW_BITS = 4;
    private static final int[] SEED_DIGITS = Bn254.signedDigits(Bn254.SEED, WINDOW_BITS);

    /** These are the two arguments of one pairing. */
    record Pair(G1 first, Lines second) {}

    /** Each line's value is divided by y, which the final exponentiation cancels, so that its constant term is 1. */
    private record Evaluation(Lines lines, Fp negatedXOverY, Fp oneOverY) {}

    private Pairing() {}

    /** Runs Miller's algorithm for all pairs at once, so that they share the squarings. */
    static Fp12 millerLoop(List<Pair> pairs) {
        List<Evaluation> evaluations = evaluations(
                pairs.stream().filter(pair -> !pair.first().point.isIdentity()).toList());
        Fp12 value = Fp12.ONE;
        for (int step = 0; step < Lines.STEPS.size(); step++) {
            if (Lines.STEPS.get(step) == Lines.Step.DOUBLE) {
                value = value.squared();
            }
            for (Evaluation each : evaluations) {
                Lines.Equation line = each.lines().at(step);
                value = value.timesLine(
                        line.slope().times(each.negatedXOverY()), line.offset().times(each.oneOverY()));
            }
        }
        return value;
    }

    /** No point has y = 0, because the group's order is odd. */
    private static List<Evaluation> evaluations(List<Pair> pairs) {
        List<Fp> inverses = Element.inverses(
                pairs.stream().map(pair -> pair.first().point.y()).toList());
        List<Evaluation> evaluations = new ArrayList<>();
        for (int i = 0; i < pairs.size(); i++) {
            Point<Fp> point = pairs.get(i).first().point;
            Fp zOverY = point.z().times(inverses.get(i));
            evaluations.add(new Evaluation(
                    pairs.get(i).second(),
                    point.x().times(zOverY).negate(),
                    point.z().squared().times(zOverY)));
        }
        return evaluations;
    }

    /** Raises the result of Miller's algorithm to the power (p¹² - 1) / r. The names y0 to y6 are the paper's. */
    static Fp12 finalExponentiation(Fp12 miller) {
        Fp12 unitary = miller.conjugate().times(miller.inverse());
        Fp12 f = unitary.frobenius().frobenius().times(unitary);
        Fp12 once = toSeed(f);
        Fp12 twice = toSeed(once);
        Fp12 thrice = toSeed(twice);
        Fp12 y0 = f.frobenius().times(f).frobenius().times(f).frobenius();
        Fp12 y1 = f.conjugate();
        Fp12 y2 = twice.frobenius().frobenius();
        Fp12 y3 = once.frobenius().conjugate();
        Fp12 y4 = once.times(twice.frobenius()).conjugate();
        Fp12 y5 = twice.conjugate();
        Fp12 y6 = thrice.times(thrice.frobenius()).conjugate();
        Fp12 t0 = y6.cyclotomicSquared().times(y4).times(y5);
        Fp12 t1 = y3.times(y5).times(t0).cyclotomicSquared().times(t0).times(y2).cyclotomicSquared();
        return t1.times(y1).cyclotomicSquared().times(t1).times(y0);
    }

    private static Fp12 toSeed(Fp12 base) {
        List<Fp12> oddPowers = Stream.iterate(base, base.cyclotomicSquared()::times)
                .limit(1 << (WINDOW_BITS - 2))
                .toList();
        Fp12 result = oddPowers.get(SEED_DIGITS[SEED_DIGITS.length - 1] / 2);
        for (int at = SEED_DIGITS.length - 2; at >= 0; at--) {
            result = result.cyclotomicSquared();
            int digit = SEED_DIGITS[at];
            if (digit != 0) {
                Fp12 power = oddPowers.get(Math.abs(digit) / 2);
                result = result.times(digit > 0 ? power : power.conjugate());
            }
        }
        return result;
    }
}
