package com.rechain.dao.gateway.content.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.gateway.PackedFiles;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.request.route.Service;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;

/**
 * The start page, and the API description of all services as JSON, as YAML and as a page. All are
 * loaded once.
 */
public final class DocumentPages {
    private static final String SWAGGER = "META-INF/resources/webjars/swagger-ui/";
    private static final String SWAGGER_VERSION =
            "META-INF/maven/org.webjars/swagger-ui/pom.properties";
    private static final String HTML = "text/html; charset=utf-8";
    private static final String CSS = "text/css; charset=utf-8";
    private static final String SCRIPT = "text/javascript; charset=utf-8";
    private static final String TITLE = "REChain DAO";
    private static final String GATEWAY = "gateway";

    private DocumentPages() {}

    public static Map<String, LocalPage> all() {
        Map<String, LocalPage> pages = new LinkedHashMap<>();
        try {
            pages.put("/", packedPage(HTML, "docs/home.html"));
            JsonNode description = description();
            pages.put("/openapi.json", StaticPage.data("application/json", json(description)));
            pages.put("/openapi.yaml", StaticPage.data("application/yaml", yaml(description)));
            addSwagger(pages);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Failed to read the documents packed into this build", e);
        }
        return pages;
    }

    private static void addSwagger(Map<String, LocalPage> pages) throws IOException {
        pages.put("/docs", packedPage(HTML, "docs/index.html"));
        pages.put("/docs/start.js", packedPage(SCRIPT, "docs/start.js"));
        String folder = SWAGGER + swaggerVersion() + "/";
        pages.put("/docs/swagger-ui.css", packedPage(CSS, folder + "swagger-ui.css"));
        pages.put(
                "/docs/swagger-ui-bundle.js", packedPage(SCRIPT, folder + "swagger-ui-bundle.js"));
    }

    private static LocalPage packedPage(String type, String file) throws IOException {
        return StaticPage.document(type, PackedFiles.read(file));
    }

    private static JsonNode description() throws IOException {
        String introduction = Markdown.unwrapped(PackedFiles.text("docs/api.md"));
        String version = PackedFiles.text("dao-version.txt").strip();
        CombinedOpenApi combined = new CombinedOpenApi(TITLE, version, introduction);
        YAMLMapper yaml = new YAMLMapper();
        for (Service service : Service.values()) {
            byte[] contract = PackedFiles.find(contract(service.label()));
            if (contract != null) {
                combined.add(service.label(), yaml.readTree(contract));
            }
        }
        combined.add(GATEWAY, yaml.readTree(PackedFiles.read(contract(GATEWAY))));
        return combined.document();
    }

    private static String contract(String name) {
        return "contracts/openapi/" + name + ".yaml";
    }

    private static byte[] json(JsonNode description) throws IOException {
        return new ObjectMapper().writeValueAsBytes(description);
    }

    private static byte[] yaml(JsonNode description) throws IOException {
        return new YAMLMapper().writeValueAsString(description).getBytes(StandardCharsets.UTF_8);
    }

    private static String swaggerVersion() throws IOException {
        Properties properties = new Properties();
        properties.load(new ByteArrayInputStream(PackedFiles.read(SWAGGER_VERSION)));
        return properties.getProperty("version");
    }
}
