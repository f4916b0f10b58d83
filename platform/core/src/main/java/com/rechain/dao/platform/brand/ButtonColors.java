package com.rechain.dao.platform.brand;

/**
 * The colours of the primary button. The background is exactly the operator's brand colour, and the
 * rest is derived from it.
 *
 * @param fill the background
 * @param hover the background under the mouse
 * @param text black or white, whichever is readable on both backgrounds
 */
public record ButtonColors(Rgb fill, Rgb hover, Rgb text) {
    private static final double HOVER_SHIFT = 0.06;

    public static ButtonColors of(Rgb color) {
        Rgb text = color.isReadableOn(Rgb.WHITE) ? Rgb.WHITE : Rgb.BLACK;
        // Shift the hover colour away from the text colour, so that the text stays readable.
        double shift = text.equals(Rgb.WHITE) ? -HOVER_SHIFT : HOVER_SHIFT;
        Oklch perceived = Oklch.of(color);
        return new ButtonColors(
                color, perceived.withLightness(perceived.lightness() + shift).rgb(), text);
    }
}
