package com.rechain.dao.gateway.content.site.brand;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.brand.Rgb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BrandShadesTest {
    private static final Path TOKENS = Path.of("../web/src/styles/tokens.css");

    @ParameterizedTest
    @EnumSource
    void allTextCanBeReadWhateverTheColour(ThemeBackground ground) {
        assertThat(colours())
                .allSatisfy(color -> {
                    BrandShades shades = BrandShades.of(color, ground);

                    assertThat(ground.areas()).allMatch(shades.primary()::isReadableOn);
                    assertThat(shades.primary().isReadableOn(shades.soft())).isTrue();
                    assertThat(ground.texts()).allMatch(shades.soft()::isReadableOn);
                    assertThat(shades.onPrimary().isReadableOn(shades.primary())).isTrue();
                    assertThat(shades.onPrimary().isReadableOn(shades.strong())).isTrue();
                });
    }

    @ParameterizedTest
    @CsvSource({"LIGHT, #0057a8", "LIGHT, #17594a", "DARK, #ffd400", "DARK, #86cdb7"})
    void aColourThatCanBeReadStaysAsItIs(ThemeBackground ground, String color) {
        assertThat(BrandShades.of(Rgb.of(color), ground).primary()).hasToString(color);
    }

    @ParameterizedTest
    @EnumSource
    void theGroundIsThatOfTheApp(ThemeBackground ground) throws IOException {
        String[] themes = Files.readString(TOKENS).split(":root\\[data-theme=\"dark\"]");
        String theme = themes[ground == ThemeBackground.LIGHT ? 0 : 1];

        assertThat(ground.areas()).isEqualTo(values(theme, "ground", "surface", "sunken"));
        assertThat(ground.texts()).isEqualTo(values(theme, "ink", "quiet"));
    }

    @Test
    void theStyleSheetHasBothThemes() {
        assertThat(BrandStyleSheet.of(Rgb.of("#ffd400")))
                .contains("html:root[data-theme=\"light\"] {", "html:root[data-theme=\"dark\"] {")
                .contains("--button: #ffd400;", "--on-button: #000000;")
                .doesNotContain("%");
    }

    @Test
    void theStyleSheetSetsOnlyWhatTheAppKnows() throws IOException {
        List<String> known = names(Files.readString(TOKENS));

        assertThat(names(BrandStyleSheet.of(Rgb.BLACK))).isNotEmpty().allMatch(known::contains);
    }

    private static List<Rgb> values(String theme, String... names) {
        return Stream.of(names)
                .map(name -> Pattern.compile("--" + name + ": (#[0-9a-f]{6});").matcher(theme))
                .map(value -> value.results().findFirst().orElseThrow().group(1))
                .map(Rgb::of)
                .toList();
    }

    private static List<String> names(String css) {
        return Pattern.compile("--[a-z-]+(?=:)")
                .matcher(css)
                .results()
                .map(r -> r.group())
                .toList();
    }

    /** Some of each hue and brightness. */
    private static Stream<Rgb> colours() {
        return IntStream.range(0, 6 * 6 * 6)
                .mapToObj(i -> new Rgb(i / 36 * 51, i / 6 % 6 * 51, i % 6 * 51));
    }
}
