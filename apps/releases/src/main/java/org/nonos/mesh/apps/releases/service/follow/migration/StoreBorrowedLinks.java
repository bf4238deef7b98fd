package org.nonos.mesh.apps.releases.service.follow.migration;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.apps.sharing.service.zone.migration.TableMigration;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.rollout.RolloutCodec;
import org.nonos.mesh.zone.ZoneLink;

/** Up to release 0.6.0, a follow could rely on the link of another follow, which can be stopped. It gets its own copy of that link. */
record StoreBorrowedLinks() implements TableMigration {

    private static final String LINK = "link=";

    /**
     * A row of the table {@code follows}.
     *
     * @param options are words, of which the second is the label's name
     */
    private record Follow(String options, boolean declared, byte[] state) {

        static Follow read(byte[] row) {
            ByteReader in = new ByteReader(row);
            RolloutCodec.readText(in);
            return new Follow(RolloutCodec.readText(in), in.flag(), in.bytes(in.remaining()));
        }

        String zone() {
            String name = options.split(" ", -1)[1];
            return name.substring(name.lastIndexOf('.') + 1);
        }

        Stream<ZoneLink> link() {
            return Stream.of(options.split(" "))
                    .filter(it -> it.startsWith(LINK))
                    .flatMap(it -> ZoneLink.parse(it.substring(LINK.length())).asOptional().stream());
        }

        byte[] rowWith(ZoneLink link) {
            ByteWriter out = new ByteWriter();
            RolloutCodec.writeText("", out);
            RolloutCodec.writeText(options + " " + LINK + link.secretText(), out);
            return out.u8(declared ? 1 : 0).bytes(state).toArray();
        }
    }

    @Override
    public int format() {
        return 16;
    }

    @Override
    public void convert(KeyTables tables) {
        RowTable<byte[]> rows = tables.openConcealed("follows");
        List<Follow> follows = rows.values().map(Follow::read).toList();
        KeyTables.rewrite(
                rows,
                row -> Optional.of(Follow.read(row))
                        .filter(it -> !it.declared() && it.link().findAny().isEmpty())
                        .flatMap(it -> agreedLink(it.zone(), follows)
                                .filter(_ -> !isNamed(it.zone(), tables))
                                .map(it::rowWith)));
    }

    private static Optional<ZoneLink> agreedLink(String zone, List<Follow> follows) {
        List<ZoneLink> links = follows.stream()
                .filter(it -> it.zone().equals(zone))
                .flatMap(Follow::link)
                .toList();
        return links.stream().map(ZoneLink::address).distinct().count() == 1
                ? Optional.of(links.getFirst())
                : Optional.empty();
    }

    /** A reader's name and an owned zone take precedence over other follows. Their rows begin with the name. */
    private static boolean isNamed(String zone, KeyTables tables) {
        return Stream.concat(
                        tables.openConcealed("names").values(),
                        tables.open("owned").values())
                .anyMatch(row -> new ByteReader(row).text(RowFormat.MAX_LENGTH).equals(zone));
    }
}
