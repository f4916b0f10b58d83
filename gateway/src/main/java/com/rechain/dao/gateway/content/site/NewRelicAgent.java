package com.rechain.dao.gateway.content.site;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.gateway.PackedFiles;
import com.rechain.dao.gateway.content.site.brand.SiteFiles;
import com.rechain.dao.platform.request.Etags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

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
    Map<String, byte[]> addTo(Map<String, byte[]> contents) {
        SiteFiles files = new SiteFiles(contents);
        String tag = "  <script src=\"%s\" async></script>\n".formatted(SCRIPT);
        String document = files.text(WebApp.DOCUMENT).replace(HEAD_END, tag + HEAD_END);
        files.put(WebApp.DOCUMENT, document);
        files.put(SCRIPT, script());
        // Changes the service worker, because browsers cache the document until it changes.
        String version = Etags.of((document + policy()).getBytes(StandardCharsets.UTF_8));
        files.change(WebApp.WORKER, code -> code + "\n// " + version);
        return files.all();
    }

    private String script() {
        try {
            String json = new ObjectMapper().writeValueAsString(settings);
            return PackedFiles.text("new-relic/agent.js") + "\nstartNewRelic(" + json + ");\n";
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the script packed into this build", e);
        }
    }
}
