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
    /** The height of a logo in the header. Its place is kept until it is loaded. */
    private static final int LOGO_HEIGHT = 36;

    /** Icons reach to the edges, but logos need room around them. */
    private static final double PART_OF_LOGO = 0.8;

    private final BrandConfig config;
    private final BrandFolder folder;
    private final SiteFiles files;

    /** Files that the app also needs without a connection. */
    private final List<String> kept = new ArrayList<>();

    private BrandedSite(BrandConfig config, BrandFolder folder, SiteFiles files) {
        this.config = config;
        this.folder = folder;
        this.files = files;
    }

    /**
     * The files of the app with the look of {@code config}. Throws an exception that says why if a
     * file of the operator cannot be used.
     *
     * @param files by path; compressed ones stand beside theirs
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
                        .map(color -> keep("brand", "css", StyleSheet.of(color).getBytes(UTF_8)));
        String name = config.name().orElse(BrandName.DEFAULT).text();
        SiteHead head = new SiteHead(name, icon(192), icon(512), styles);
        ObjectNode data = data(name);
        files.change("/manifest.webmanifest", json -> head.manifest(json, config.color()));
        files.change("/index.html", page -> head.document(page, data));
        files.change("/worker.js", this::worker);
        return files.all();
    }

    /** What the app shows in its header and footer; {@code brand.ts} reads it. */
    private ObjectNode data(String name) {
        ObjectNode data = SiteHead.object().put("name", name);
        folder.picture("logo")
                .ifPresent(logo -> {
                    ObjectNode shown =
                            data.putObject("logo")
                                    .put("light", keep("logo", logo.ending(), logo.content()))
                                    .put("width", Math.round(LOGO_HEIGHT * logo.ratio()))
                                    .put("height", LOGO_HEIGHT);
                    folder.picture("logo-dark")
                            .ifPresent(dark ->
                                    shown.put(
                                            "dark",
                                            keep("logo-dark", dark.ending(), dark.content())));
                });
        ObjectNode texts = data.putObject("texts");
        for (LegalText text : folder.texts()) {
            String file = text.page() + (text.language().isEmpty() ? "" : "." + text.language());
            texts.withObjectProperty(text.page())
                    .put(text.language(), keep(file, "md", text.markdown().getBytes(UTF_8)));
        }
        return data;
    }

    /** The path of an icon, made from the logo if the operator has no other. */
    private Optional<String> icon(int size) {
        return folder.picture("icon")
                .map(icon -> icon.icon(size, 1))
                .or(() -> folder.picture("logo").map(logo -> logo.icon(size, PART_OF_LOGO)))
                .map(content -> files.add("icon-" + size, "png", content));
    }

    private String keep(String name, String ending, byte[] content) {
        String path = files.add(name, ending, content);
        kept.add(path);
        return path;
    }

    /**
     * Browsers load the app anew when the worker has changed. So it names the files of the
     * operator, and the version of the document, whose address stays the same.
     */
    private String worker(String code) {
        String list = "const FILES=[";
        if (!code.startsWith(list)) {
            throw new IllegalStateException(
                    "The worker of the web app does not begin with " + list);
        }
        String added = kept.stream().map(path -> '"' + path + "\",").collect(Collectors.joining());
        String version = SiteFiles.hash(files.text("/index.html").getBytes(UTF_8));
        return "// %s\n%s%s%s".formatted(version, list, added, code.substring(list.length()));
    }
}
