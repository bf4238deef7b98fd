package org.nonos.mesh.admin.radio;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.admin.NoContent;

/** The calls for radio ports, broadcasts and files of frames. */
public final class RadioApi {

    private RadioApi() {}

    /** Ports, stations, objects and broadcasts. */
    public static Call<RadioJson> show() {
        return Call.get(RadioJson.class, "radio");
    }

    /** Listens to a satellite receiver at an address like {@code udp:239.0.0.2:4433}. */
    public static Call<RadioPortJson> listen(String address) {
        return Call.post(RadioPortJson.class, "radio/ports").query("address", address);
    }

    /** Sends a capsule, named by its id, or {@code records}. */
    public static Call<BroadcastJson> broadcast(String what, String port, long seconds) {
        return Call.post(BroadcastJson.class, "radio/broadcasts/{what}", what)
                .query("port", port)
                .query("seconds", seconds);
    }

    /** Ends a broadcast on all ports. */
    public static Call<NoContent> endBroadcast(String what) {
        return Call.delete("radio/broadcasts/{what}", what);
    }

    /** Encodes a capsule, {@code records} or an {@code invitation} as a file of frames. */
    public static Call<Content> frames(String what, int frameBytes, @Nullable Integer extraPercent) {
        return Call.post(Content.class, "radio/frames/{what}", what)
                .query("frameBytes", frameBytes)
                .query("extraPercent", extraPercent);
    }

    /** Decodes a file of frames; incomplete objects are kept for the next file. */
    public static Call<ReceivedJson> receive(byte[] file) {
        return Call.post(ReceivedJson.class, "radio/frames").bytes(file).repeatable();
    }
}
