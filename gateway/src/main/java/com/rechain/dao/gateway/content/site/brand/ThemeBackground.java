package com.rechain.dao.gateway.content.site.brand;

import com.rechain.dao.platform.brand.Rgb;
import java.util.List;
import java.util.Locale;

/**
 * The backgrounds of the light and the dark theme, against which brand colours need contrast. A
 * test compares the values with {@code tokens.css}.
 */
enum ThemeBackground {
    LIGHT(List.of("#faf8f3", "#ffffff", "#f1ede4"), List.of("#1d2725", "#55605c")),
    DARK(List.of("#141817", "#1d2321", "#262d2b"), List.of("#eceae3", "#aab4af"));

    private final List<Rgb> areas;
    private final List<Rgb> texts;

    ThemeBackground(List<String> areas, List<String> texts) {
        this.areas = areas.stream().map(Rgb::of).toList();
        this.texts = texts.stream().map(Rgb::of).toList();
    }

    /** The background colours: the design tokens ground, surface and sunken. */
    List<Rgb> areas() {
        return areas;
    }

    /** The normal text colours: the design tokens ink and quiet. */
    List<Rgb> texts() {
        return texts;
    }

    /** The value of {@code data-theme}. */
    String theme() {
        return name().toLowerCase(Locale.ROOT);
    }
}
