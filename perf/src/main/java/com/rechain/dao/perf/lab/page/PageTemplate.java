package com.rechain.dao.perf.lab.page;

import io.quarkus.qute.Engine;
import io.quarkus.qute.HtmlEscaper;
import io.quarkus.qute.ReflectionValueResolver;
import io.quarkus.qute.ValueResolver;
import io.quarkus.qute.ValueResolvers;
import io.quarkus.qute.Variant;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;

/**
 * Fills the Qute template {@code page.html}. It escapes all values, and adds the formats {@code
 * brief}, {@code fixed} and {@code magnitude} to numbers and {@code asUnit} to texts.
 */
final class PageTemplate {
    private PageTemplate() {}

    static String render(RunPage page) throws IOException {
        Engine engine =
                Engine.builder()
                        .addDefaults()
                        .addValueResolver(ValueResolvers.rawResolver())
                        .addValueResolver(new ReflectionValueResolver())
                        .addValueResolver(
                                format("brief", Number.class, n -> number(n.doubleValue())))
                        .addValueResolver(format("magnitude", Double.class, Math::abs))
                        .addValueResolver(format("fixed", Double.class, PageTemplate::fixed))
                        .addValueResolver(format("asUnit", String.class, PageTemplate::unit))
                        .addResultMapper(new HtmlEscaper(List.of(Variant.TEXT_HTML)))
                        .build();
        return engine.parse(resource("page.html"), Variant.forContentType(Variant.TEXT_HTML))
                .data("page", page, "run", page.run().summary(), "style", resource("page.css"))
                .render();
    }

    static String fixed(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    /** Formats a number with about three digits. */
    private static String number(double value) {
        double size = Math.abs(value);
        if (size >= 10_000) {
            return String.format(Locale.ROOT, "%.0fk", value / 1_000);
        }
        if (size >= 100 || value == Math.rint(value)) {
            return String.format(Locale.ROOT, "%.0f", value);
        }
        return String.format(Locale.ROOT, size >= 10 ? "%.1f" : "%.2f", value);
    }

    /** Formats a unit that follows a number. */
    private static String unit(String unit) {
        return unit.isEmpty() || unit.equals("%") || unit.startsWith("/") ? unit : " " + unit;
    }

    private static <T> ValueResolver format(
            String name, Class<T> type, Function<T, Object> format) {
        return ValueResolver.builder()
                .applyToBaseClass(type)
                .applyToName(name)
                .resolveSync(context -> format.apply(type.cast(context.getBase())))
                .build();
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = PageTemplate.class.getResourceAsStream(name)) {
            return new String(
                    Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
