package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.GrantJson;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.MirrorJson;
import org.nonos.mesh.admin.zone.MirroredZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedSize;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.zone.Ticket;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Being a mirror, and using mirrors. */
@Command(
        name = "mirror",
        subcommands = MirrorDirectCommand.class,
        mixinStandardHelpOptions = true,
        description = "Manages mirrors, which are nodes that store encrypted shares while their owners are offline.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh mirror invite --quota 5G", "  mesh mirror use TICKET"})
public final class MirrorCommand {

    private static final String QUOTA = "The maximum amount to store, such as 5G or 500MiB.";
    private static final String GRANT = "The grant's id, as shown by mesh mirror list.";
    private static final String PURGE = "Delete the stored zones now instead of keeping them until they expire.";

    /** Of a new ticket, unless --traffic is given: its quota can be downloaded so many times a month. */
    private static final double DOWNLOADS_PER_MONTH = 10;

    static final class Web {
        @Option(
                names = "--web",
                description = "Also serve this ticket's zones to browsers if they are shared with --web. This requires"
                        + " the setting mesh.gateway.web.url.")
        boolean allowed;

        @Option(
                names = "--traffic",
                paramLabel = "SIZE",
                converter = TypedSize.class,
                description =
                        "With --web, the maximum that browsers may download in a month (default: ten times the quota).")
        @Nullable
        Long trafficBytes;

        long monthlyBytes(long quotaBytes) {
            if (!allowed && trafficBytes != null) {
                throw new CtlFailure(ExitCode.USAGE, "--traffic limits downloads by browsers, so it needs --web");
            }
            return allowed ? Objects.requireNonNullElse(trafficBytes, (long) (DOWNLOADS_PER_MONTH * quotaBytes)) : 0;
        }
    }

    static final class Quota {
        @Option(
                names = "--quota",
                required = true,
                paramLabel = "SIZE",
                converter = TypedSize.class,
                description = QUOTA)
        long bytes;
    }

    @Command(
            name = "invite",
            mixinStandardHelpOptions = true,
            description = "Prints a ticket that lets a friend store shares on this node.")
    int invite(
            @Mixin NodeOptions node,
            @Mixin Quota quota,
            @Option(
                            names = "--note",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "A reminder of who the ticket is for. It is stored only on this node.")
                    String note,
            @Option(
                            names = "--address",
                            paramLabel = "HOST[:PORT]",
                            defaultValue = "",
                            description =
                                    "The address at which others reach this node. Separate several with commas (default: the"
                                            + " addresses that the node advertises).")
                    String address,
            @Mixin Web web) {
        long webBytes = web.monthlyBytes(quota.bytes);
        try (NodeClient client = node.connect()) {
            node.show(System.out, client.exchange(MirrorApi.invite(quota.bytes, note, address, webBytes)), ticket -> {
                if (ticket.warning() != null) {
                    System.err.println("warning: " + ticket.warning());
                }
                System.out.println(ticket.ticket());
                System.err.println("whoever runs mesh mirror use TICKET can store " + Sizes.bytes(quota.bytes)
                        + " here, which you cannot read; mesh mirror revoke " + ticket.grantId() + " ends that");
                if (webBytes > 0) {
                    System.err.println("browsers can fetch " + Sizes.bytes(webBytes)
                            + " a month of what they share with --web; mesh doctor checks the web address");
                }
                if (ticket.address() != null) {
                    System.err.println("the ticket and the links made with it point to " + ticket.address()
                            + "; make sure that your firewall allows that TCP port");
                }
            });
            RealmText.noteKeyNeeded(client, "ticket");
            if (webBytes > 0) {
                RealmText.warnOutside(
                        client, "browsers need no realm key to read what is shared with --web under this ticket");
            }
        }
        return ExitCode.OK;
    }

    @Command(
            name = "use",
            mixinStandardHelpOptions = true,
            description = "Stores this node's existing and future shares on a friend's mirror.")
    int use(
            @Mixin NodeOptions node,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "TICKET",
                            description =
                                    "The ticket that mesh mirror invite printed. Use - to read it from standard input.")
                    List<String> ticket)
            throws IOException {
        return new MirrorUse(node, NameCommand.valid(Ticket.parse(TextInput.pasted(ticket)))).run();
    }

    @Command(name = "forget", mixinStandardHelpOptions = true, description = "Stops using a mirror.")
    int forget(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = "The mirror's node address, as shown by mesh mirror list.")
                    String mirror) {
        return node.withNode(_ -> node.change(
                "forgotten; the mirror keeps the shares that it has until they expire or are withdrawn",
                MirrorApi.forget(
                        NameCommand.valid(NodeId.parse(mirror)).onionAddress().text())));
    }

    @Command(
            name = "open",
            mixinStandardHelpOptions = true,
            description = "Makes this node a public mirror, which also stores shares for people who have no ticket.")
    int open(@Mixin NodeOptions node, @Mixin Quota quota) {
        return node.ask(
                MirrorApi.setQuota(MirrorApi.OPEN, quota.bytes),
                grant -> System.out.println(
                        "this node now publicly offers " + Sizes.bytes(grant.quotaBytes())
                                + " to strangers. You cannot inspect what they store, which may be a legal risk; mesh deny removes a zone, mesh mirror close ends the offer"));
    }

    @Command(
            name = "close",
            mixinStandardHelpOptions = true,
            description = "Stops accepting shares from people who have no ticket.")
    int close(@Mixin NodeOptions node, @Option(names = "--purge", description = PURGE) boolean purge) {
        return node.change("closed to strangers; " + fate(purge), MirrorApi.revoke(MirrorApi.OPEN, purge));
    }

    @Command(
            name = "quota",
            mixinStandardHelpOptions = true,
            description = "Changes the storage quota of a ticket or of a seeded zone.")
    int quota(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "GRANT", description = GRANT) String grant,
            @Parameters(paramLabel = "SIZE", converter = TypedSize.class, description = QUOTA) long quota) {
        return node.ask(
                MirrorApi.setQuota(grantId(grant), quota),
                it -> System.out.println(
                        Sizes.bytes(it.usedBytes()) + " of " + Sizes.bytes(it.quotaBytes()) + " taken"));
    }

    @Command(
            name = "web",
            mixinStandardHelpOptions = true,
            description = "Sets how much browsers may download each month from the zones stored with a ticket.")
    int web(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "GRANT", description = GRANT) String grant,
            @Parameters(
                            paramLabel = "SIZE",
                            converter = SizeOrOff.class,
                            description = "The monthly limit, such as 50G. Use \"off\" to stop serving browsers.")
                    long webBytes) {
        return node.ask(
                MirrorApi.setWebBudget(grantId(grant), webBytes),
                it -> System.out.println(
                        it.webBytes() == 0
                                ? "its zones are not served to browsers"
                                : "browsers have fetched " + webTraffic(it) + " this month"));
    }

    static final class SizeOrOff implements ITypeConverter<Long> {
        @Override
        public Long convert(String typed) {
            return typed.equalsIgnoreCase("off") ? Long.valueOf(0) : new TypedSize().convert(typed);
        }
    }

    private static String quotaText(long quotaBytes) {
        return quotaBytes == 0 ? "revoked" : Sizes.bytes(quotaBytes);
    }

    private static String webTraffic(GrantJson grant) {
        return grant.webBytes() == 0 ? "-" : Sizes.bytes(grant.webSentBytes()) + " of " + Sizes.bytes(grant.webBytes());
    }

    @Command(name = "revoke", mixinStandardHelpOptions = true, description = "Revokes a ticket.")
    int revoke(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "GRANT", description = GRANT) String grant,
            @Option(names = "--purge", description = PURGE) boolean purge) {
        return node.change("revoked; " + fate(purge), MirrorApi.revoke(grantId(grant), purge));
    }

    @Command(
            name = "confirm",
            mixinStandardHelpOptions = true,
            description = "Lets a ticket work again that was restored from a backup.")
    int confirm(@Mixin NodeOptions node, @Parameters(paramLabel = "GRANT", description = GRANT) String grant) {
        return node.withClient(client -> {
            GrantJson found = client.list(MirrorApi.grants())
                    .filter(it -> it.grantId().equals(grantId(grant)) && it.quotaBytes() > 0)
                    .findFirst()
                    .orElseThrow(() -> new CtlFailure(
                            ExitCode.NOT_FOUND,
                            "this node has no such ticket, or it is revoked; mesh mirror list shows the ids"));
            node.show(
                    System.out,
                    client.exchange(MirrorApi.setQuota(found.grantId(), found.quotaBytes())),
                    _ -> System.out.println("confirmed"));
        });
    }

    private static String grantId(String typed) {
        return TypedText.word(typed).toLowerCase(Locale.ROOT);
    }

    private static String fate(boolean purge) {
        return purge ? "the zones are deleted" : "stored zones stay until they expire, unless you add --purge";
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the mirrors that this node uses, and what it stores for others.")
    int list(@Mixin NodeOptions node) {
        return node.withClient(client -> {
            Overview all = new Overview(
                    client.list(MirrorApi.used()).toList(),
                    client.list(MirrorApi.grants()).toList(),
                    client.list(MirrorApi.zones()).toList());
            JsonNode json = JsonMapper.shared().valueToTree(all);
            node.show(System.out, json, all::print);
        });
    }

    record Overview(List<MirrorJson> mirrors, List<GrantJson> grants, List<MirroredZoneJson> zones) {

        void print() {
            Table used = new Table("MIRROR IN USE", "QUOTA", "ADDRESS");
            mirrors.forEach(it -> used.row(
                    it.node(),
                    it.reached() ? quotaText(it.quotaBytes()) : "unknown",
                    Objects.requireNonNullElse(it.address(), "-")));
            Table granted = new Table("GRANT", "KIND", "TAKEN", "QUOTA", "ZONES", "WEB THIS MONTH", "NOTE");
            grants.forEach(it -> granted.row(
                    it.grantId(),
                    it.kind(),
                    Sizes.bytes(it.usedBytes()),
                    it.suspended() ? "suspended" : quotaText(it.quotaBytes()),
                    String.valueOf(it.zones()),
                    webTraffic(it),
                    PeerText.plain(it.note())));
            Table stored = new Table("STORED ZONE", "GRANT", "VERSION", "SIZE", "COPIES", "UNTIL", "STATE");
            zones.forEach(it -> stored.row(
                    it.zoneId(),
                    it.grantId(),
                    it.version(),
                    Sizes.bytes(it.bytes()),
                    String.valueOf(it.copies()),
                    ZoneText.time(it.expiresAtMillis()),
                    it.state() + (it.failure() == null ? "" : ": " + PeerText.plain(it.failure()))));
            List<Table> tables = Stream.of(used, granted, stored)
                    .filter(table -> !table.isEmpty())
                    .toList();
            if (tables.isEmpty()) {
                System.out.println("this node uses no mirror and stores nothing for others; see mesh mirror --help");
            }
            for (Table table : tables) {
                System.out.print(table.equals(tables.getFirst()) ? "" : "\n");
                table.print(System.out, "");
            }
        }
    }
}
