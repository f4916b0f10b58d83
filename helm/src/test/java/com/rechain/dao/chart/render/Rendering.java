package com.rechain.dao.chart.render;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Everything that the manifests of a release depend on. Helm needs half a second to render them,
 * and most tests ask for the same few, so equal renderings share their text.
 *
 * @param values the content of each file of values
 * @param objects the objects that Helm can look up
 */
record Rendering(Path sources, String release, List<String> values, Map<String, String> objects) {
    static final String KUBERNETES = "1.34.0";

    private static final Map<Rendering, String> TEXTS = new ConcurrentHashMap<>();

    /** The manifests as YAML. */
    static String text(Path sources, String release, List<Path> valueFiles) {
        List<String> values = valueFiles.stream().map(Rendering::read).toList();
        return TEXTS.computeIfAbsent(
                new Rendering(sources, release, values, FakeApiServer.objects()),
                _ -> render(sources, release, valueFiles));
    }

    private static String render(Path sources, String release, List<Path> valueFiles) {
        FakeApiServer.start();
        TemplateCommand template =
                new Helm(sources)
                        .template()
                        .withName(release)
                        .withNamespace("dao")
                        .withKubeVersion(KUBERNETES);
        valueFiles.forEach(template::withValuesFile);
        return template.call();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
