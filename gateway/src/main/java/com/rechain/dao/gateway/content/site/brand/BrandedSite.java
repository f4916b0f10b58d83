package com.rechain.dao.gateway.content.site.brand;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.platform.brand.BrandName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Applies the operator's branding to the files of the web app. Logo, colours and texts become files
 * whose names change with their content, so that browsers can cache them.
 */
public final class BrandedSite {
    /** The logo's height in the header, which reserves its space while it loads. */
    private static final int LOGO_HEIGHT = 36;

    /** The fraction of an icon that a logo fills, which leaves a margin around it. */
    private static final double LOGO_FILL_FRACTION = 0.8;

    private final BrandConfig config;
    private final BrandFolder folder;
    private final SiteFiles files;

    /** The paths of the added files that the service worker caches for offline use. */
    private final List<String> offlinePaths = new ArrayList<>();

    private BrandedSite(BrandConfig config, BrandFolder folder, SiteFiles files) {
        this.config = config;
        this.folder = folder;
        this.files = files;
    }

    /**
     * Applies the branding in {@code config} to the app's files. Throws with an explanation if one
     * of the operator's files cannot be used.
     *
     * @param files by path, including the precompressed variants
     */
    public static Map<String, byte[]> of(Map<String, byte[]> files, BrandConfig config) {
        BrandFolder folder = BrandFolder.read(config.folder().map(Path::of));
        boolean isSet =
                config.name().isPresent() || config.color().isPresent() || !folder.isEmpty();
        return isSet ? new BrandedSite(config, folder, new SiteFiles(files)).write() : files;
    }

    private Map<String, byte[]> write() {
        Optional<String> styles =
                config.color()
                        .map(color ->
                                addOfflineFile(
                                        "brand", "css", BrandStyleSheet.of(color).getBytes(UTF_8)));
        String name = config.name().orElse(BrandName.DEFAULT).text();
        SiteHead head = new SiteHead(name, icon(192), icon(512), styles);
        ObjectNode data = data(name);
        files.change("/manifest.webmanifest", json -> head.manifest(json, config.color()));
        files.change("/index.html", page -> head.document(page, data));
        files.change("/worker.js", this::worker);
        return files.all();
    }

    /** The brand data for the app's header and footer; {@code brand.ts} reads it. */
    private ObjectNode data(String name) {
        ObjectNode data = SiteHead.object().put("name", name);
        folder.picture("logo").ifPresent(logo -> addLogo(logo, data.putObject("logo")));
        ObjectNode texts = data.putObject("texts");
        for (LegalText text : folder.texts()) {
            String file = text.page() + (text.language().isEmpty() ? "" : "." + text.language());
            texts.withObjectProperty(text.page())
                    .put(
                            text.language(),
                            addOfflineFile(file, "md", text.markdown().getBytes(UTF_8)));
        }
        return data;
    }

    private void addLogo(BrandPicture logo, ObjectNode data) {
        data.put("light", addOfflineFile("logo", logo.extension(), logo.content()))
                .put("width", Math.round(LOGO_HEIGHT * logo.ratio()))
                .put("height", LOGO_HEIGHT);
        BrandPicture dark = folder.picture("logo-dark").orElse(null);
        if (dark != null) {
            data.put("dark", addOfflineFile("logo-dark", dark.extension(), dark.content()));
        }
    }

    /** Adds an icon, made from the logo if the operator has none, and returns its path. */
    private Optional<String> icon(int size) {
        return folder.picture("icon")
                .map(icon -> icon.icon(size, 1))
                .or(() -> folder.picture("logo").map(logo -> logo.icon(size, LOGO_FILL_FRACTION)))
                .map(content -> files.add("icon-" + size, "png", content));
    }

    private String addOfflineFile(String name, String extension, byte[] content) {
        String path = files.add(name, extension, content);
        offlinePaths.add(path);
        return path;
    }

    /**
     * Adds the operator's files and a hash of the document to the service worker. Browsers reload
     * the app only when the worker changes, because the document's URL stays the same.
     */
    private String worker(String code) {
        String list = "const FILES=[";
        if (!code.startsWith(list)) {
            throw new IllegalStateException(
                    "The worker of the web app does not begin with " + list);
        }
        String added =
                offlinePaths.stream().map(path -> '"' + path + "\",").collect(Collectors.joining());
        String version = SiteFiles.hash(files.text("/index.html").getBytes(UTF_8));
        return "// %s\n%s%s%s".formatted(version, list, added, code.substring(list.length()));
    }
}
