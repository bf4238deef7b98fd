package org.nonos.mesh.state.service.storage;

import java.io.IOException;

/** The disk has room, but not for this; the message is a sentence for people. */
public final class NoRoomException extends IOException {

    private static final long serialVersionUID = 1L;

    NoRoomException(String sentence) {
        super(sentence);
    }
}
