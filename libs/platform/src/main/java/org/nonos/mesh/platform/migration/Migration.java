package org.nonos.mesh.platform.migration;

import java.io.IOException;

/**
 * One step that converts stored data of an earlier release.
 *
 * <p>A step must be repeatable. It runs again if the process is killed before the new format has been recorded, and also if the record
 * of the format is lost. It therefore recognises the old form by itself, leaves everything else as it is, and makes each change atomic.
 *
 * @param <T> gives a step access to its owner's data
 */
public interface Migration<T> {

    /** Returns the format that the data has after this step. The number never changes once it has been released. */
    int format();

    /** Converts the data. All changes must be on the disk when this returns. */
    void apply(T data) throws IOException;
}
