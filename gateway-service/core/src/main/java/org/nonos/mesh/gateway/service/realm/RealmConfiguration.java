package org.nonos.mesh.gateway.service.realm;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Wires the parts of a closed node that run beside its links. */
@GatewayFeature
public class RealmConfiguration {

    @Bean
    RealmService gatewayRealm(
            MeshProperties mesh,
            Environment settings,
            Links gatewayLinks,
            LinkFanout gatewayLinkFanout,
            IdentityCustody gatewayIdentity,
            Attachments gatewayAttachments,
            LocalChannels channels,
            Refusals gatewayRefusals,
            MeterRegistry registry) {
        Optional<KeyFileWatch> watch = Optional.ofNullable(mesh.realmKeyFile())
                .map(path -> new KeyFileWatch(
                        new RealmKeyFile(path, mesh),
                        gatewayLinks.gate().keys(),
                        keys -> replace(keys, gatewayLinks, gatewayAttachments)));
        RosterService roster =
                new RosterService(gatewayLinks, gatewayIdentity, channels.clock(), gatewayRefusals::count);
        RealmService service = new RealmService(gatewayLinks, watch, roster);
        RealmMetrics metrics = new RealmMetrics(registry);
        watch.ifPresent(KeyFileWatch::start);
        if (watch.isPresent() && !isGuest(settings)) {

            roster.start(() -> metrics.update(service.takeView()));
            gatewayLinkFanout.add(roster);
        }
        return service;
    }

    private static void replace(RealmKeys keys, Links links, Attachments attachments) {
        links.replaceKeys(keys);
        if (links.all().isEmpty()) {
            // The node may have been locked out for long. The layers dial at once, as they do on a new network.
            attachments.moved(links);
        }
    }

    /** Returns whether this is the temporary node of a command. It leaves neither a key report nor a pin, since both would outlast it. */
    public static boolean isGuest(Environment settings) {
        return settings.getProperty("mesh.discovery.capabilities", "").contains("guest");
    }
}
