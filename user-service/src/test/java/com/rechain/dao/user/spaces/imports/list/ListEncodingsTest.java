package com.rechain.dao.user.spaces.imports.list;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Text that is not UTF-8 is read as Windows-1252 only where that gives western words. */
class ListEncodingsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Jürgen Größe",
                "Søren Ødegård",
                "José Muñoz",
                "Zoë d’Été",
                "João Conceição",
                "Päivi Määttä"
            })
    void westernNamesAreRead(String name) {
        assertThat(Lists.invitations(list(name, "windows-1252"))).isEqualTo("a@x.org " + name);
    }

    @ParameterizedTest
    @CsvSource({
        "ليلى حسن, windows-1256", "Łukasz Wałęsa, windows-1250", "Dvořák, windows-1250",
                "Иван, windows-1251",
        "Νίκη, windows-1253", "Ayşe Yılmaz, windows-1254", "Jürgen, x-MacRoman", "José, x-MacRoman",
        "Jürgen, IBM850", "José, IBM850", "陈伟明, GB18030"
    })
    void anotherCodePageIsAskedForAndThenRead(String name, String encoding) {
        byte[] file = list(name, encoding);

        List<Question> asked =
                Lists.read(file, ListPurpose.INVITATIONS, Lists.options(), 0).questions();

        assertThat(asked).hasSize(1);
        assertThat(asked.getFirst().answers()).contains(new Question.Answer(encoding, name));
        assertThat(Lists.invitations(file, "encoding=" + encoding)).isEqualTo("a@x.org " + name);
    }

    @Test
    void theCodePageOfUnusedCellsDoesNotMatter() {
        byte[] file =
                "handle,weight,الاسم\nida,3,ليلى حسن".getBytes(Charset.forName("windows-1256"));

        assertThat(Lists.weights(file)).isEqualTo("ida 3");
    }

    @Test
    void utf16NeedsNoMark() {
        assertThat(Lists.weights("handle\tweight\r\nida\t3".getBytes(UTF_16LE))).isEqualTo("ida 3");
        assertThat(Lists.weights("handle,weight,note\nida,3,\0x")).isEqualTo("ida 3");
    }

    @Test
    void damagedUtf8IsRefusedWithItsLine() {
        byte[] mixed = "email,weight\r\nzoë@x.org,1\r\nj?rgen@x.org,1\r\n".getBytes(UTF_8);
        mixed[new String(mixed, StandardCharsets.ISO_8859_1).indexOf('?')] = (byte) 0xFC;

        assertThatThrownBy(() -> Lists.read(mixed, ListPurpose.WEIGHTS, Lists.options(), 0))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e ->
                                assertThat(e.problem().detail())
                                        .startsWith("The text is not UTF-8 in line 3."));
    }

    private static byte[] list(String name, String encoding) {
        return ("email;name\r\na@x.org;" + name + "\r\n").getBytes(Charset.forName(encoding));
    }
}
