package org.nonos.mesh.state.patch;

import java.io.ByteArrayOutputStream;

/** Collects the bytes of one section, and exposes them without a copy. */
final class Section extends ByteArrayOutputStream {

    Section() {}

    Section(int capacityBytes) {
        super(capacityBytes);
    }

    /** Takes the start of the array as its content. */
    Section(byte[] bytes, int length) {
        buf = bytes;
        count = length;
    }

    byte[] array() {
        return buf;
    }
}
