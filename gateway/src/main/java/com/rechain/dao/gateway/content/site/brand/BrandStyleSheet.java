package com.rechain.dao.gateway.content.site.brand;

import com.rechain.dao.platform.brand.ButtonColors;
import com.rechain.dao.platform.brand.Rgb;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Writes the CSS that overrides {@code tokens.css} with the brand colours. */
final class BrandStyleSheet {
    private BrandStyleSheet() {}

    static String of(Rgb color) {
        return Arrays.stream(ThemeBackground.values())
                .map(background -> rule(color, background))
                .collect(Collectors.joining());
    }

    // The selector is more specific than the app's, so style sheet order does not matter.
    private static String rule(Rgb color, ThemeBackground background) {
        BrandShades shades = BrandShades.of(color, background);
        ButtonColors button = ButtonColors.of(color);
        return """
        html:root[data-theme="%s"] {
          --primary: %s;
          --primary-strong: %s;
          --on-primary: %s;
          --primary-soft: %s;
          --button: %s;
          --button-hover: %s;
          --on-button: %s;
        }
        """
                .formatted(
                        background.theme(),
                        shades.primary(),
                        shades.strong(),
                        shades.onPrimary(),
                        shades.soft(),
                        button.fill(),
                        button.hover(),
                        button.text());
    }
}
