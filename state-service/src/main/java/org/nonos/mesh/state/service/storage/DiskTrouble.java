package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import org.nonos.mesh.kit.store.StoreTrouble;

/** What went wrong with content on the disk, in an operator's words. */
public final class DiskTrouble {

    private DiskTrouble() {}

    public static boolean isFull(IOException e) {
        return e instanceof NoRoomException || StoreTrouble.of(e) == StoreTrouble.FULL;
    }

    public static String sentence(IOException e) {
        return switch (e) {
            case NoRoomException sentence -> String.valueOf(sentence.getMessage());
            case IOException full
            when isFull(full) ->
                "The disk is full; free some space and try again. Nothing that was stored before is lost.";
            case IOException other
            when StoreTrouble.of(other) == StoreTrouble.READ_ONLY ->
                "The state layer's folder cannot be written. " + StoreTrouble.READ_ONLY.remedy();
            default ->
                "The state layer's folder cannot be written (" + e.getClass().getSimpleName()
                        + "); check the disk and try again.";
        };
    }
}
