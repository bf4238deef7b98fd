package org.nonos.mesh.zone;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What a head tells those who have the address.
 *
 * @param files empty for a zone that has only labels
 * @param service the hidden service at which the owner serves the packs
 * @param labels about 60 fit a head
 */
public record ZoneContent(Optional<Snapshot> files, Optional<ServiceAddress> service, Map<Label, LabelTarget> labels) {

    /** Leaves room for files and a service, so that adding them never displaces a label. */
    static final int MAX_LABEL_BYTES = 2_944;

    public ZoneContent {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }

    public static Decoded<ZoneContent> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Optional<Snapshot> files = Snapshot.read(in);
        Optional<ServiceAddress> service =
                IdList.read(in, 1).stream().map(ServiceAddress::of).findFirst();
        if (in.remaining() > MAX_LABEL_BYTES) {
            in.fail("too-many-labels", "the labels have more than " + MAX_LABEL_BYTES + " bytes");
        }
        Map<Label, LabelTarget> labels = LabelCodec.read(in);
        return in.finish(() -> new ZoneContent(files, service, labels));
    }

    /** Unencrypted, and with the key to the files: for the owner's store and between its processes. */
    public byte[] encodeSecret() {
        ByteWriter out = new ByteWriter();
        files.ifPresentOrElse(snapshot -> snapshot.write(out), () -> IdList.write(out, List.of()));
        IdList.write(out, service.stream().map(ServiceAddress::key).toList());
        return LabelCodec.write(out, labels).toArray();
    }

    boolean labelsFit() {
        return LabelCodec.write(new ByteWriter(), labels).size() <= MAX_LABEL_BYTES;
    }

    @Override
    public String toString() {
        return "ZoneContent[]";
    }
}
