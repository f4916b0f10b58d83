package com.rechain.dao.gateway.content.site;

import com.rechain.dao.platform.brand.BrandConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Writes the web app into a folder, for servers other than the gateway. */
public final class WebAppExport {
    private WebAppExport() {}

    /**
     * Writes the files that a gateway with the same environment serves. Leaves other files in
     * {@code folder} untouched.
     */
    public static void write(Path folder) throws IOException {
        BrandConfig brand =
                new SmallRyeConfigBuilder()
                        .addSystemSources()
                        .withMapping(BrandConfig.class)
                        .withValidateUnknown(false)
                        .build()
                        .getConfigMapping(BrandConfig.class);
        write(folder, brand);
    }

    static void write(Path folder, BrandConfig brand) throws IOException {
        for (Map.Entry<String, byte[]> file : WebApp.contents(brand).entrySet()) {
            // Skips precompressed variants; other servers do their own compression.
            if (!WebApp.isCompressed(file.getKey())) {
                Path target = folder.resolve(file.getKey().substring(1));
                Files.createDirectories(target.getParent());
                Files.write(target, file.getValue());
            }
        }
    }
}
