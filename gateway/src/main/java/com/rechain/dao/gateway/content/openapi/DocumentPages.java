package com.rechain.dao.gateway.content.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.gateway.request.http.LocalPage;
import com.rechain.dao.gateway.request.route.Service;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The start page, and the API description of all services as JSON, as YAML and as a page. All are
 * loaded once.
 */
public final class DocumentPages {
    private static final String SWAGGER = "META-INF/resources/webjars/swagger-ui/";
    private static final String SWAGGER_VERSION =
            "META-INF/maven/org.webjars/swagger-ui/pom.properties";
    private static final String HTML = "text/html; charset=utf-8";
    private static final String TITLE = "REChain DAO";
    private static final String GATEWAY = "gateway";

    private DocumentPages() {}

    /** The pages by their paths. */
    public static Map<String, LocalPage> all() {
        Map<String, LocalPage> pages = new LinkedHashMap<>();
        try {
            pages.put("/", StaticPage.document(HTML, required("docs/home.html")));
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
        byte[] index = required("docs/index.html");
        pages.put("/docs", StaticPage.document(HTML, index));
        pages.put(
                "/docs/start.js",
                StaticPage.document("text/javascript; charset=utf-8", required("docs/start.js")));
        String folder = SWAGGER + swaggerVersion() + "/";
        pages.put(
                "/docs/swagger-ui.css",
                StaticPage.document(
                        "text/css; charset=utf-8", required(folder + "swagger-ui.css")));
        pages.put(
                "/docs/swagger-ui-bundle.js",
                StaticPage.document(
                        "text/javascript; charset=utf-8",
                        required(folder + "swagger-ui-bundle.js")));
    }

    private static JsonNode description() throws IOException {
        String introduction =
                Markdown.unwrapped(new String(required("docs/api.md"), StandardCharsets.UTF_8));
        String version = new String(required("dao-version.txt"), StandardCharsets.UTF_8).strip();
        CombinedOpenApi combined = new CombinedOpenApi(TITLE, version, introduction);
        YAMLMapper yaml = new YAMLMapper();
        for (Service service : Service.values()) {
            byte[] contract = find(contract(service.label()));
            if (contract != null) {
                combined.add(service.label(), yaml.readTree(contract));
            }
        }
        combined.add(GATEWAY, yaml.readTree(required(contract(GATEWAY))));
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
        properties.load(new ByteArrayInputStream(required(SWAGGER_VERSION)));
        return properties.getProperty("version");
    }

    private static byte[] required(String resource) throws IOException {
        byte[] content = find(resource);
        if (content == null) {
            throw new IOException("Missing from this build: " + resource);
        }
        return content;
    }

    private static byte @Nullable [] find(String resource) throws IOException {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (InputStream content = loader.getResourceAsStream(resource)) {
            return content == null ? null : content.readAllBytes();
        }
    }
}
