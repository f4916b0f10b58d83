package com.rechain.dao.gateway;

import com.rechain.dao.gateway.content.site.WebAppExport;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;

/**
 * Starts the gateway. With the arguments {@code site FOLDER}, it writes the web app into a folder
 * instead.
 */
@QuarkusMain
public final class GatewayMain {
    private GatewayMain() {}

    public static void main(String... args) throws IOException {
        // Logos are drawn with AWT, which must not look for a display.
        System.setProperty("java.awt.headless", "true");
        if (args.length == 2 && args[0].equals("site")) {
            WebAppExport.write(Path.of(args[1]));
            return;
        }
        // The JDK caches resolved names for 30 s, which is too long for instances that come and go.
        // It reads these settings only once, so they must be set first.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        Quarkus.run(args);
    }
}
