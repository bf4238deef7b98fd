package org.nonos.mesh.state.service.storage;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.store.StoreTrouble;

/** What went wrong with content on the disk, in an operator's words. */
public final class DiskTrouble {

    private DiskTrouble() {}

    /** Returns the error with which a local call ends when content could not be written. */
    public static StatusRuntimeException refusal(IOException e) {
        return e instanceof NoRoomException noRoom && noRoom.isTemporary()
                ? new LayerRefusal(LayerRefusal.NO_FREE_PLACE, sentence(e)).as(Status.RESOURCE_EXHAUSTED)
                : refusal(isFull(e), sentence(e));
    }

    /** Returns the error with which a local call ends when records could not be written. */
    public static StatusRuntimeException refusal(StoreException e) {
        return refusal(
                e.trouble() == StoreTrouble.FULL,
                "The state layer " + e.getMessage() + ". " + e.trouble().remedyForRequest());
    }

    private static StatusRuntimeException refusal(boolean full, String sentence) {
        return full
                ? Status.RESOURCE_EXHAUSTED.withDescription(sentence).asRuntimeException()
                : new LayerRefusal(LayerRefusal.DISK_REFUSES, sentence).as(Status.RESOURCE_EXHAUSTED);
    }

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
