package com.rechain.dao.gateway.content.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.gateway.support.Configs;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewRelicAgentTest {
    private static final byte[] COMPRESSED = {1};
    private static final Map<String, byte[]> SITE =
            Map.of(
                    "/index.html",
                    "<head></head>".getBytes(UTF_8),
                    "/index.html.br",
                    COMPRESSED,
                    "/worker.js",
                    "const FILES=[];".getBytes(UTF_8),
                    "/worker.js.br",
                    COMPRESSED);

    @Test
    void thereIsNoneByDefault() {
        assertThat(NewRelicAgent.of(Configs.defaults(NewRelicConfig.class))).isEmpty();
    }

    @Test
    void thePolicyAllowsItsTwoHostsAndNothingElse() {
        assertThat(agent(Map.of("beacon", "bam.eu01.nr-data.net")).policy())
                .isEqualTo(
                        "; script-src 'self' https://js-agent.newrelic.com;"
                                + " connect-src 'self' https://bam.eu01.nr-data.net");
    }

    @Test
    void theDocumentLoadsOurScriptWithTheSettings() {
        Map<String, byte[]> files = agent(Map.of()).addTo(SITE);

        assertThat(text(files, "/index.html"))
                .isEqualTo("<head>  <script src=\"/new-relic.js\" async></script>\n</head>");
        assertThat(text(files, "/new-relic.js"))
                .contains(
                        "\"applicationID\":\"42\"",
                        "\"licenseKey\":\"NRJS-1a\"",
                        "\"beacon\":\"bam.nr-data.net\"",
                        "\"agent\":\"https://js-agent.newrelic.com/nr-loader-spa-current.min.js\"")
                .endsWith(");\n");
        assertThat(files)
                .containsKeys("/index.html.gz", "/worker.js.gz", "/new-relic.js.gz")
                .doesNotContainKeys("/index.html.br", "/worker.js.br");
    }

    @Test
    void aVersionCanBePinnedByItsHash() {
        Map<String, String> pinned =
                Map.of("agent-version", "1.324.0", "agent-integrity", "sha384-AbC+/=");

        assertThat(text(agent(pinned).addTo(SITE), "/new-relic.js"))
                .contains("/nr-loader-spa-1.324.0.min.js\"", "\"integrity\":\"sha384-AbC+/=\"");
    }

    @Test
    void browsersThatKeepTheDocumentLoadItAnewWhenItOrItsPolicyChanges() {
        String worker = text(agent(Map.of()).addTo(SITE), "/worker.js");
        String other = text(agent(Map.of("beacon", "bam.example.org")).addTo(SITE), "/worker.js");

        assertThat(worker).startsWith("const FILES=[];\n// ").isNotEqualTo(other);
    }

    @ParameterizedTest
    @CsvSource({
        "application-id, '', application-id: missing",
        "license-key, '', license-key: missing",
        "application-id, 42x, application-id: \"42x\" cannot be right",
        "license-key, a b, license-key",
        "beacon, https://bam.nr-data.net, beacon",
        "beacon, bam.nr-data.net; script-src *, beacon",
        "agent-version, ../x, agent-version",
        "agent-integrity, none, agent-integrity"
    })
    void settingsThatCannotBeRightAreRefused(String name, String value, String message) {
        assertThatThrownBy(() -> agent(Map.of(name, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("dao.gateway.new-relic." + message);
    }

    private static NewRelicAgent agent(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>();
        settings.put("dao.gateway.new-relic.application-id", "42");
        settings.put("dao.gateway.new-relic.license-key", "NRJS-1a");
        more.forEach((name, value) -> settings.put("dao.gateway.new-relic." + name, value));
        Optional<NewRelicAgent> agent =
                NewRelicAgent.of(Configs.read(NewRelicConfig.class, settings));
        return agent.orElseThrow();
    }

    private static String text(Map<String, byte[]> files, String path) {
        return new String(files.getOrDefault(path, new byte[0]), UTF_8);
    }
}
