package com.rechain.dao.gateway.content.site;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.gateway.support.Configs;
import com.rechain.dao.gateway.support.GatewayUnderTest;
import com.rechain.dao.platform.brand.BrandConfig;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web app as a gateway serves it that has the name, colour and files of an operator. */
class BrandIT {
    private static final String HTML = "text/html,*/*;q=0.8";
    private static final String LOGO =
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 40 20\">"
                    + "<script>alert(1)</script><circle cx=\"20\" cy=\"10\" r=\"10\"/></svg>";

    @TempDir static Path folder;
    @AutoClose private static GatewayUnderTest gateway;

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(folder.resolve("logo.svg"), LOGO);
        Files.write(
                folder.resolve("imprint.de.md"), "\uFEFF# Impressum\r\nKöln".getBytes(UTF_16LE));
        gateway =
                GatewayUnderTest.builder()
                        .brand("name", "</script> & <b>Söhne</b>")
                        .brand("color", "#0057a8")
                        .brand("folder", folder.toString())
                        .start();
    }

    @Test
    void theDocumentHasNameAndIconAndTellsTheAppAboutTheRest() throws Exception {
        HttpResponse<String> page = gateway.get("/", "Accept", HTML);

        assertThat(page.body())
                .contains("<title>&lt;/script&gt; &amp; &lt;b&gt;Söhne&lt;/b&gt;</title>")
                .containsPattern("<link rel=\"icon\" href=\"/assets/icon-192-\\w+\\.png\">")
                .containsPattern("<link rel=\"stylesheet\" href=\"/assets/brand-\\w+\\.css\">");
        assertThat(header(page, "Content-Security-Policy"))
                .startsWith("default-src 'self';")
                .doesNotContain("unsafe");
        JsonNode data = data();
        assertThat(data.path("name").asText()).isEqualTo("</script> & <b>Söhne</b>");
        assertThat(data.at("/logo/width").asInt()).isEqualTo(72);
        assertThat(data.at("/logo/height").asInt()).isEqualTo(36);
    }

    @Test
    void aLogoCannotRunScripts() throws Exception {
        HttpResponse<String> logo = gateway.get(data().at("/logo/light").asText());

        assertThat(logo.statusCode()).isEqualTo(200);
        assertThat(header(logo, "Content-Type")).isEqualTo("image/svg+xml");
        assertThat(header(logo, "Cache-Control")).isEqualTo("public, max-age=31536000, immutable");
        assertThat(header(logo, "Content-Security-Policy"))
                .startsWith("default-src 'none';")
                .endsWith("sandbox")
                .doesNotContain("script-src");
    }

    @Test
    void textsAreSentInUtf8() throws Exception {
        HttpResponse<byte[]> text =
                gateway.http()
                        .send(
                                gateway.request(data().at("/texts/imprint/de").asText()).build(),
                                HttpResponse.BodyHandlers.ofByteArray());

        assertThat(text.headers().firstValue("Content-Type"))
                .contains("text/markdown; charset=utf-8");
        assertThat(new String(text.body(), UTF_8)).isEqualTo("# Impressum\nKöln");
    }

    @Test
    void theInstalledAppHasNameColourAndIcons() throws Exception {
        HttpResponse<String> response = gateway.get("/manifest.webmanifest");
        JsonNode manifest = new ObjectMapper().readTree(response.body());

        assertThat(header(response, "Content-Type")).isEqualTo("application/manifest+json");
        assertThat(manifest.path("name").asText()).isEqualTo("</script> & <b>Söhne</b>");
        assertThat(manifest.path("theme_color").asText()).isEqualTo("#0057a8");
        assertThat(manifest.path("icons"))
                .hasSize(2)
                .allSatisfy(icon -> {
                    HttpResponse<String> file = gateway.get(icon.path("src").asText());
                    assertThat(header(file, "Content-Type")).isEqualTo("image/png");
                });
    }

    @Test
    void theWorkerKeepsTheFilesAndChangesWithTheDocument() throws Exception {
        String worker = gateway.get("/worker.js").body();
        String logo = data().at("/logo/light").asText();

        assertThat(worker).containsPattern("^// \\w+\nconst FILES=\\[").contains('"' + logo + '"');
        assertThat(worker).isNotEqualTo(worker("another name"));
    }

    @Test
    void theEdgeGetsTheSameFiles(@TempDir Path copy) throws Exception {
        WebAppExport.write(copy, config(Map.of("dao.brand.folder", folder.toString())));

        assertThat(copy.resolve("index.html")).content().contains("id=\"brand\"");
        try (var files = Files.walk(copy)) {
            assertThat(files.map(file -> copy.relativize(file).toString()))
                    .anyMatch(file -> file.matches("assets/logo-\\w+\\.svg"))
                    .anyMatch(file -> file.matches("assets/imprint\\.de-\\w+\\.md"))
                    .noneMatch(file -> file.endsWith(".br") || file.endsWith(".gz"));
        }
    }

    @Test
    void aBrokenFileStopsTheStart(@TempDir Path broken) throws IOException {
        Files.writeString(broken.resolve("logo.svg"), "<svg");
        BrandConfig config = config(Map.of("dao.brand.folder", broken.toString()));

        assertThatThrownBy(() -> WebApp.load(config)).hasMessageContaining("logo.svg");
    }

    @Test
    void nothingChangesWhereNothingIsSet() {
        BrandConfig none = config(Map.of("dao.brand.name", "", "dao.brand.folder", ""));

        assertThat(new String(WebApp.contents(none).get("/index.html"), UTF_8))
                .contains("<title>REChain DAO</title>")
                .doesNotContain("id=\"brand\"");
    }

    private static String worker(String name) {
        return new String(
                WebApp.contents(config(Map.of("dao.brand.name", name))).get("/worker.js"), UTF_8);
    }

    private static BrandConfig config(Map<String, String> settings) {
        return Configs.read(BrandConfig.class, settings);
    }

    private static JsonNode data() throws IOException, InterruptedException {
        Matcher data =
                Pattern.compile("<script type=\"application/json\" id=\"brand\">(.*?)</script>")
                        .matcher(gateway.get("/", "Accept", HTML).body());
        assertThat(data.find()).isTrue();
        return new ObjectMapper().readTree(data.group(1));
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }
}
