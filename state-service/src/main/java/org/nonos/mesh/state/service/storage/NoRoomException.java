package org.nonos.mesh.state.service.storage;

import java.io.IOException;

/** The disk has room, but not for this; the message is a sentence for people. */
public final class NoRoomException extends IOException {

    private static final long serialVersionUID = 1L;

    private final boolean temporary;

    NoRoomException(String sentence) {
        this(sentence, false);
    }

    NoRoomException(String sentence, boolean temporary) {
        super(sentence);
        this.temporary = temporary;
    }

    /** Returns whether the content would fit without the room that unfinished uploads have reserved. */
    boolean isTemporary() {
        return temporary;
    }
}
