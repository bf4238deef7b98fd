package org.nonos.mesh.onion.circuit;

/** How a circuit did, as its user tells routing when it gives the circuit back. */
public enum CircuitOutcome {
    /** It may be lent again. */
    WORKED(""),
    /** It must serve nobody else, for a reason that blames no relay. */
    SPENT("spent"),
    /** A stream waited on it in vain, which counts against its relays. */
    SILENT("silent");

    private final String code;

    CircuitOutcome(String code) {
        this.code = code;
    }

    /** As the local API carries it. */
    public String code() {
        return code;
    }

    /** Callers of the local API may also say "ok", or name a failure in words of their own. */
    public static CircuitOutcome ofCode(String code) {
        if (code.equals(WORKED.code) || code.equals("ok")) {
            return WORKED;
        }
        return code.equals(SILENT.code) ? SILENT : SPENT;
    }
}
