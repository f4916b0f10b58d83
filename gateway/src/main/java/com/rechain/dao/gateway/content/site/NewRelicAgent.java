package com.rechain.dao.gateway.content.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.gateway.request.http.header.EntityTags;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/**
 * Adds New Relic's browser agent to the web app: a script of our own with the settings, which loads
 * the agent from New Relic, and the content security policy that this needs.
 */
public final class NewRelicAgent {
    private static final String SCRIPT = "/new-relic.js";
    private static final String HOST = "https://js-agent.newrelic.com";
    private static final String HEAD_END = "</head>";

    private final String beaconHost;
    private final Map<String, Object> settings;

    private NewRelicAgent(String beaconHost, Map<String, Object> settings) {
        this.beaconHost = beaconHost;
        this.settings = settings;
    }

    /**
     * The agent as configured; empty if neither application id nor license key is set.
     *
     * @throws IllegalArgumentException if a setting is missing or invalid
     */
    public static Optional<NewRelicAgent> of(NewRelicConfig config) {
        if (config.applicationId().isEmpty() && config.licenseKey().isEmpty()) {
            return Optional.empty();
        }
        String application =
                checked("application-id", config.applicationId().orElse(""), "\\d{1,20}");
        String key = checked("license-key", config.licenseKey().orElse(""), "[\\w-]{1,100}");
        String beacon = checked("beacon", config.beacon(), "[a-z0-9.-]+(:\\d+)?");
        String version = checked("agent-version", config.agentVersion(), "current|[0-9.]+");
        String hash = config.agentIntegrity().orElse("");
        checked("agent-integrity", hash, "|sha(256|384|512)-[A-Za-z0-9+/=]+");
        Map<String, Object> info =
                Map.of(
                        "applicationID", application,
                        "licenseKey", key,
                        "beacon", beacon,
                        "errorBeacon", beacon,
                        "sa", 1);
        Map<String, Object> settings =
                Map.of(
                        "agent", HOST + "/nr-loader-spa-" + version + ".min.js",
                        "integrity", hash,
                        "info", info);
        return Optional.of(new NewRelicAgent(beacon, settings));
    }

    private static String checked(String setting, String value, String form) {
        if (!value.matches(form)) {
            throw new IllegalArgumentException(
                    "dao.gateway.new-relic.%s: %s. New Relic shows the right value in the settings of the browser application."
                            .formatted(
                                    setting,
                                    value.isEmpty()
                                            ? "missing"
                                            : "\"" + value + "\" cannot be right"));
        }
        return value;
    }

    /** The directives that the agent adds to the content security policy. */
    String policy() {
        return "; script-src 'self' %s; connect-src 'self' https://%s".formatted(HOST, beaconHost);
    }

    /** A copy of the app's files (by path, with compressed variants) with the agent added. */
    Map<String, byte[]> addTo(Map<String, byte[]> files) {
        Map<String, byte[]> changed = new HashMap<>(files);
        String tag = "  <script src=\"%s\" async></script>\n".formatted(SCRIPT);
        String document = text(files, WebApp.DOCUMENT).replace(HEAD_END, tag + HEAD_END);
        put(changed, WebApp.DOCUMENT, document);
        put(changed, SCRIPT, script());
        // Changes the service worker, because browsers cache the document until it changes.
        String version = EntityTags.of(Buffer.buffer(document + policy()));
        put(changed, WebApp.WORKER, text(files, WebApp.WORKER) + "\n// " + version);
        return changed;
    }

    private String script() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (InputStream code = loader.getResourceAsStream("new-relic/agent.js")) {
            if (code == null) {
                throw new IOException("Missing from this build: new-relic/agent.js");
            }
            String call = "startNewRelic(%s);\n".formatted(json());
            return new String(code.readAllBytes(), UTF_8) + "\n" + call;
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the script packed into this build", e);
        }
    }

    private String json() throws JsonProcessingException {
        return new ObjectMapper().writeValueAsString(settings);
    }

    private static String text(Map<String, byte[]> files, String path) {
        byte[] content = files.get(path);
        if (content == null) {
            throw new IllegalArgumentException("The web app has no " + path);
        }
        return new String(content, UTF_8);
    }

    private static void put(Map<String, byte[]> files, String path, String text) {
        byte[] content = text.getBytes(UTF_8);
        files.put(path, content);
        files.put(path + ".gz", gzip(content));
        files.remove(path + ".br");
    }

    private static byte[] gzip(byte[] content) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to compress a file of the web app", e);
        }
        return compressed.toByteArray();
    }
}
