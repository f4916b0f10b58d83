package com.rechain.dao.gateway.content.site;

import com.rechain.dao.gateway.PackedFiles;
import com.rechain.dao.gateway.content.site.brand.BrandedSite;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.platform.brand.BrandConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The files of the web app, as the module {@code web} has built them. All are loaded once. */
public final class WebApp {
    private static final String FOLDER = "site/";
    static final String DOCUMENT = "/index.html";
    static final String WORKER = "/worker.js";

    private final Map<String, byte[]> contents;
    private final Map<String, LocalPage> files;
    private final LocalPage document;
    private final @Nullable SafeWalletEmbedding safe;
    private final String extraPolicy;

    private WebApp(
            Map<String, byte[]> contents,
            Map<String, LocalPage> files,
            LocalPage document,
            String extraPolicy,
            @Nullable SafeWalletEmbedding safe) {
        this.contents = contents;
        this.files = files;
        this.document = document;
        this.extraPolicy = extraPolicy;
        this.safe = safe;
    }

    /**
     * Loads the files from the class path and applies {@code brand}. Throws with an explanation if
     * the branding is invalid.
     */
    public static WebApp load(BrandConfig brand) {
        return of(contents(brand));
    }

    /** The branded files by path, including the precompressed variants. */
    static Map<String, byte[]> contents(BrandConfig brand) {
        try {
            Map<String, byte[]> contents = new HashMap<>();
            String names = PackedFiles.text(FOLDER + "files.txt");
            for (String name : names.lines().toList()) {
                contents.put("/" + name, PackedFiles.read(FOLDER + name));
            }
            return BrandedSite.of(contents, brand);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the web app packed into this build", e);
        }
    }

    /** The app with these files; precompressed variants end in {@code .br} or {@code .gz}. */
    static WebApp of(Map<String, byte[]> contents) {
        return of(contents, "", null);
    }

    private static WebApp of(
            Map<String, byte[]> contents,
            String extraDirectives,
            @Nullable SafeWalletEmbedding safe) {
        Map<String, LocalPage> files = new HashMap<>();
        contents.forEach((path, content) -> {
            if (!isCompressed(path)) {
                byte[] brotli = contents.get(path + ".br");
                byte[] gzip = contents.get(path + ".gz");
                WebFile file = new WebFile(path, content, brotli, gzip, extraDirectives);
                files.put(
                        path,
                        safe != null && path.equals(DOCUMENT)
                                ? file.framedBy(safe.origin())
                                : file);
                if (safe != null && path.equals("/manifest.webmanifest")) {
                    files.put(SafeWalletEmbedding.MANIFEST, safe.withCors(file));
                }
            }
        });
        LocalPage document = files.get(DOCUMENT);
        if (document == null) {
            throw new IllegalArgumentException("The web app has no " + DOCUMENT);
        }
        return new WebApp(contents, files, document, extraDirectives, safe);
    }

    public WebApp with(NewRelicAgent agent) {
        return of(agent.addTo(contents), agent.policy(), safe);
    }

    public WebApp with(SafeWalletEmbedding safeApp) {
        return of(safeApp.addTo(contents), extraPolicy, safeApp);
    }

    /** The path templates of all pages, such as {@code /p/:id}. */
    public static Set<String> pages() {
        try {
            return PackedFiles.text(FOLDER + "pages.txt")
                    .lines()
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the web app packed into this build", e);
        }
    }

    /** The file at {@code path}; null if there is none. */
    @Nullable LocalPage file(String path) {
        return files.get(
                path.endsWith(SafeWalletEmbedding.MANIFEST) ? SafeWalletEmbedding.MANIFEST : path);
    }

    LocalPage document() {
        return document;
    }

    static boolean isCompressed(String path) {
        return path.endsWith(".br") || path.endsWith(".gz");
    }
}
