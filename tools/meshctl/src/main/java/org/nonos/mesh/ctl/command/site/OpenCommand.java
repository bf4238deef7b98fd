package org.nonos.mesh.ctl.command.site;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.zone.SiteApi;
import org.nonos.mesh.admin.zone.SiteJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.capsule.CapsuleFetch;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.platform.desktop.Browser;
import org.nonos.mesh.platform.desktop.SecretUrl;
import org.nonos.mesh.protocol.text.TypedId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a site's local URL, and hands it to the desktop's browser if there is one. */
@Command(
        name = "open",
        mixinStandardHelpOptions = true,
        description = "Shows a site or a shared folder in the browser.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh open LINK", "  mesh open alice --print"})
public final class OpenCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            paramLabel = "TARGET",
            description = "A name, a link, a capsule id or a service's address, with an optional path.")
    String target = "";

    @Option(names = "--print", description = "Print the URL without starting a browser.")
    boolean print;

    @Option(names = "--stale", description = "Accept a version that has expired.")
    boolean stale;

    @Override
    public Integer call() throws IOException {
        try (NodeClient client = node.connect()) {
            TypedId.parse(target.split("/", 2)[0])
                    .asOptional()
                    .ifPresent(id -> CapsuleFetch.unlisted(client, id.hex()));
            Answer<SiteJson> site = client.exchange(SiteApi.open(target, stale));
            node.show(System.out, site, it -> System.out.println(it.url()));
            Browser browser = Browser.ofThisSystem();
            browser.localhostHint().ifPresent(hint -> System.err.println("note: " + hint));
            if (!print
                    && !node.json
                    && !SecretUrl.openWithoutWaiting(browser, site.value().url())) {
                System.err.println(
                        "no browser was started; open this URL in one on the node's machine, or name one in $BROWSER");
            }
        }
        return ExitCode.OK;
    }
}
