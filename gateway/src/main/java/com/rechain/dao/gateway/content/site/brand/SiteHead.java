package com.rechain.dao.gateway.content.site.brand;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.brand.Rgb;
import com.rechain.dao.platform.encoding.UncheckedJson;
import java.util.Optional;

/**
 * Writes the operator's name, icon and colours into the HTML head and the manifest of the web app.
 *
 * @param name the platform's display name
 * @param icon the path of the 192-pixel icon, if the operator has one
 * @param largeIcon the path of the 512-pixel icon, if the operator has one
 * @param styles the path of the style sheet, if the operator has set a colour
 */
record SiteHead(
        String name, Optional<String> icon, Optional<String> largeIcon, Optional<String> styles) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * @param page the unbranded HTML document
     * @param data brand data for the app, embedded as JSON
     */
    String document(String page, ObjectNode data) {
        String withTitle =
                replaced(page, "<title>REChain DAO</title>", "<title>" + escape(name) + "</title>");
        String withIcon =
                icon.map(path ->
                                replaced(
                                        replaced(
                                                withTitle,
                                                "/icons/icon.svg\" type=\"image/svg+xml",
                                                path),
                                        "/icons/icon-192.png",
                                        path))
                        .orElse(withTitle);
        String styleSheetLink =
                styles.map("  <link rel=\"stylesheet\" href=\"%s\">\n"::formatted).orElse("");
        // Escapes '<', so that a name cannot close the script element.
        String json = UncheckedJson.text(JSON, data).replace("<", "\\u003c");
        return replaced(
                withIcon,
                "</head>",
                styleSheetLink
                        + "  <script type=\"application/json\" id=\"brand\">"
                        + json
                        + "</script>\n</head>");
    }

    /** Returns the web app manifest with the operator's name, colour and icons. */
    String manifest(String manifest, Optional<Rgb> color) {
        try {
            ObjectNode changed = JSON.readValue(manifest, ObjectNode.class);
            changed.put("name", name).remove("short_name");
            color.ifPresent(one -> changed.put("theme_color", one.toString()));
            if (icon.isPresent() && largeIcon.isPresent()) {
                changed.putArray("icons")
                        .add(image(icon.get(), "192x192"))
                        .add(image(largeIcon.get(), "512x512"));
            }
            return UncheckedJson.text(JSON, changed);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The manifest of the web app is not JSON", e);
        }
    }

    static ObjectNode object() {
        return JSON.createObjectNode();
    }

    private static ObjectNode image(String path, String sizes) {
        return object().put("src", path).put("type", "image/png").put("sizes", sizes);
    }

    private static String replaced(String page, String part, String by) {
        if (!page.contains(part)) {
            throw new IllegalStateException("The document of the web app has no " + part);
        }
        return page.replace(part, by);
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
