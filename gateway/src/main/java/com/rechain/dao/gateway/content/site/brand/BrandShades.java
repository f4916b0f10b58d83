package com.rechain.dao.gateway.content.site.brand;

import com.rechain.dao.platform.brand.Oklch;
import com.rechain.dao.platform.brand.Rgb;

/**
 * The shades of the brand colour for one theme. The hue stays, and the lightness changes just
 * enough to keep all text readable.
 *
 * @param primary for links, lines and highlights
 * @param strong the primary colour on hover
 * @param onPrimary for text on {@code primary} and {@code strong}
 * @param soft for backgrounds behind text
 */
record BrandShades(Rgb primary, Rgb strong, Rgb onPrimary, Rgb soft) {
    private static final double HOVER_LIGHTNESS_STEP = 0.07;

    static BrandShades of(Rgb color, ThemeBackground background) {
        return switch (background) {
            case LIGHT -> of(Oklch.of(color), background, false, 0.945, 0.03);
            case DARK -> of(Oklch.of(color), background, true, 0.345, 0.045);
        };
    }

    /**
     * @param lighter whether text is lighter than the background
     * @param soft the lightness of soft backgrounds
     * @param maxChroma the maximum chroma of soft backgrounds
     */
    private static BrandShades of(
            Oklch brandColor,
            ThemeBackground background,
            boolean lighter,
            double soft,
            double maxChroma) {
        Rgb softBackground =
                brandColor
                        .withLightness(soft)
                        .withChromaUpTo(maxChroma)
                        .search(
                                !lighter,
                                one -> background.texts().stream().allMatch(one::isReadableOn));
        Rgb primary =
                brandColor.search(
                        lighter,
                        one ->
                                one.isReadableOn(softBackground)
                                        && background.areas().stream().allMatch(one::isReadableOn));
        Oklch found = Oklch.of(primary);
        Rgb strong =
                found.withLightness(
                                found.lightness()
                                        + (lighter ? HOVER_LIGHTNESS_STEP : -HOVER_LIGHTNESS_STEP))
                        .rgb();
        return new BrandShades(primary, strong, lighter ? Rgb.BLACK : Rgb.WHITE, softBackground);
    }
}
