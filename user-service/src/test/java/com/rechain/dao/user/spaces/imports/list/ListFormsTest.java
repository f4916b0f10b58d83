package com.rechain.dao.user.spaces.imports.list;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lists in the forms that people type, paste and save. The forms are in {@code lists/*.txt}. */
class ListFormsTest {
    static Stream<String> invitations() throws IOException {
        return Stream.concat(
                Stream.concat(forms("invitations"), forms("doubts")),
                Stream.concat(forms("addressless"), forms("structure")));
    }

    static Stream<String> weights() throws IOException {
        return forms("weights");
    }

    @ParameterizedTest
    @MethodSource
    void invitations(String form) {
        check(form, Lists::invitations);
    }

    @ParameterizedTest
    @MethodSource
    void weights(String form) {
        check(form, Lists::weights);
    }

    private static void check(String form, BiFunction<byte[], String[], String> read) {
        String[] sides = form.split(" => ", -1);
        String[] request = sides[0].split(" \\? ", -1);
        String text = request[0].replace("\\n", "\n").replace("\\r", "\r").replace("\\t", "\t");
        String[] parameters = request.length > 1 ? request[1].split(" ", -1) : new String[0];

        assertThat(read.apply(text.getBytes(UTF_8), parameters)).as(form).isEqualTo(sides[1]);
        for (Charset charset :
                text.startsWith("%") ? List.<Charset>of() : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            assertThat(read.apply(("\uFEFF" + text).getBytes(charset), parameters))
                    .as("%s in %s", form, charset)
                    .isEqualTo(sides[1]);
        }
    }

    private static Stream<String> forms(String name) throws IOException {
        try (InputStream file =
                ListFormsTest.class.getResourceAsStream("/lists/" + name + ".txt")) {
            return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"));
        }
    }
}
