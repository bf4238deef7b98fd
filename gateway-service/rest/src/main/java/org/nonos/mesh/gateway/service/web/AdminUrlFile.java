package org.nonos.mesh.gateway.service.web;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.file.Path;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;

/** Writes where the admin API listens into the data folder, so that meshctl on this machine finds it. */
public final class AdminUrlFile implements ApplicationListener<WebServerInitializedEvent> {

    private final Path folder;
    private final InetAddress address;

    public AdminUrlFile(Path folder, InetAddress address) {
        this.folder = folder;
        this.address = address;
    }

    @Override
    public void onApplicationEvent(WebServerInitializedEvent event) {
        InetAddress reachable = address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address;
        String host =
                reachable instanceof Inet6Address ? "[" + reachable.getHostAddress() + "]" : reachable.getHostAddress();
        AdminToken.writeUrl(
                folder, "http://" + host + ":" + event.getWebServer().getPort() + "/");
    }
}
