package org.nonos.mesh.protocol.air;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What an object holds. Number 3 is kept for rings. */
public enum ObjectKind {
    CAPSULE(2),
    RECORDS(4),
    INVITATION(5);

    private final int number;

    ObjectKind(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** One lower-case word. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<ObjectKind> ofNumber(int number) {
        return Arrays.stream(values()).filter(kind -> kind.number == number).findFirst();
    }
}
