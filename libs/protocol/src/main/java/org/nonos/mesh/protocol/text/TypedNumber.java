package org.nonos.mesh.protocol.text;

import java.math.BigDecimal;

/** The number before a unit: 3_600, 1.5 or 1,5. Three digits after a point or comma are refused, since they may be thousands. */
final class TypedNumber {

    /** A regular expression without capturing groups. */
    static final String UNSIGNED = "\\d++(?:[_']\\d++)*+(?:[.,]\\d{1,2})?";

    private TypedNumber() {}

    static BigDecimal value(String matched) {
        return new BigDecimal(matched.replaceAll("[_']", "").replace(',', '.'));
    }
}
