package com.rechain.dao.user.spaces.imports.list;

import static com.rechain.dao.user.spaces.imports.list.Books.number;
import static com.rechain.dao.user.spaces.imports.list.Books.row;
import static com.rechain.dao.user.spaces.imports.list.Books.xlsx;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.spaces.imports.list.file.ListFiles;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A workbook is read as its user sees it, within limits. */
class ListWorkbooksTest {
    private static final String HEADER = row("handle", "weight");
    private static final String IDA = HEADER + row("ida", "1");
    private static final String TOM = HEADER + row("tom", "2");

    @Test
    void theVisibleSheetWithPeopleIsTaken() {
        byte[] file = xlsx("_Former", TOM, "Cover", row("Our club"), "Empty", "", "Members", IDA);

        assertThat(Lists.weights(file)).isEqualTo("ida 1");
        assertThat(Lists.weights(file, "sheet=_Former")).isEqualTo("tom 2");
        assertThat(Lists.weights(file, "sheet=Other")).isEqualTo("400 sheet");
        assertThat(Lists.weights(xlsx("2025", TOM, "2026", IDA))).isEqualTo("?sheet 2025 2026 *");
    }

    @Test
    void cellsCountAsTheyAreShown() {
        String rows =
                HEADER
                        + row("ida", "<x:c><x:f>B9*100</x:f><x:v>344.99999999999994</x:v></x:c>")
                        + row("tom", number("0.125", 1))
                        + row("eva", number("1.250", 0))
                        + row("max", number("1E+20", 0))
                        + row("zoe", "9").replace("<x:row>", "<x:row hidden='1'>")
                        + row("kim", number("46143", 2))
                        + row("ali", "<x:c><x:f>B2*2</x:f><x:v></x:v></x:c>")
                        + row("uma", "<x:c t='e'><x:v>#REF!</x:v></x:c>");

        assertThat(Lists.weights(xlsx("A", rows)))
                .isEqualTo(
                        "?hidden SKIP, ?unit USE, ida 345, tom 12.5, eva 1.25, max 100000000000000000000, -6 hidden, !7 weight, !8 weight, !9 weight");
    }

    @Test
    void aFormulaWithoutItsValueIsNoEmptyCell() {
        String unsaved = row("ida", "<x:c><x:f>2*2</x:f><x:v></x:v></x:c>");
        String empty = row("tom", "<x:c t='str'><x:f>T(0)</x:f><x:v></x:v></x:c>");

        assertThat(Lists.invitations(xlsx("A", HEADER + unsaved))).isEqualTo("!2 weight");
        assertThat(Lists.invitations(xlsx("A", HEADER + empty))).isEqualTo("tom");
    }

    @Test
    void openDocumentIsReadInTheSameWay() {
        String tables =
                """
                <t:table t:name='Former' t:style-name='off'><t:table-row>%1$s</t:table-row></t:table>
                <t:table t:name='Members'>
                <t:table-row t:number-rows-repeated='2'><t:table-cell t:number-columns-repeated='16384'/></t:table-row>
                <t:table-row><t:table-cell><p>Email</p></t:table-cell><t:covered-table-cell/><t:table-cell><p>Name</p></t:table-cell>
                  <t:table-cell><p>Shares</p></t:table-cell></t:table-row>
                <t:table-row-group><t:table-row><t:table-cell><o:annotation><p>Moved?</p></o:annotation><p><a>a@x.org</a></p></t:table-cell>
                  <t:table-cell/><t:table-cell><p>Ida<s/>Berg</p></t:table-cell>
                  <t:table-cell o:value-type='float' o:value='1250.5'><p>1.250,50</p></t:table-cell>
                  <t:table-cell t:number-columns-repeated='16380'/></t:table-row></t:table-row-group>
                <t:table-row t:visibility='filter'>%1$s</t:table-row>
                <t:table-row t:number-rows-repeated='1048571'><t:table-cell t:number-columns-repeated='16384'/></t:table-row>
                </t:table>
                """
                        .formatted("<t:table-cell><p>z@x.org</p></t:table-cell>");

        assertThat(Lists.invitations(Books.ods(tables)))
                .isEqualTo(
                        "?hidden SKIP, ?status USE [“Moved?”], a@x.org Ida Berg 1250.5, -5 hidden");
    }

    @Test
    void smallFilesThatWouldFillTheMemoryAreRefused() {
        String repeated =
                "<t:table><t:table-row t:number-rows-repeated='%d'><t:table-cell t:number-columns-repeated='%d'><p>ida</p></t:table-cell></t:table-row></t:table>";
        List<byte[]> files =
                List.of(
                        Books.zip(Map.of("content.xml", " ".repeat(65 << 20))),
                        Books.ods(repeated.formatted(1_000_000, 1)),
                        Books.ods(repeated.formatted(1, 1_000_000_000)),
                        Books.ods(repeated.formatted(3_000, 1_000)),
                        xlsx("A", row("<x:c t='s'><x:v>2000000000</x:v></x:c>")),
                        xlsx("A", row("<x:c r='ZZZZZZ1'><x:v>1</x:v></x:c>")));

        assertThat(files).extracting(file -> Lists.weights(file)).containsOnly("413 size");
    }

    @Test
    void otherFilesAreRefused() {
        byte[] whole = xlsx("A", IDA);
        List<byte[]> files =
                List.of(
                        Arrays.copyOf(whole, whole.length / 2),
                        Books.zip(Map.of("word/document.xml", "<document/>")),
                        xlsx("A", row(number("1E+999999999", 0))),
                        new byte[] {(byte) 0xD0, (byte) 0xCF, 0x11, (byte) 0xE0});

        assertThat(files).extracting(file -> Lists.weights(file)).containsOnly("400 format");
    }

    @Test
    void xmlThatWouldFillTheParserIsRefused() {
        List<String> parts =
                List.of(
                        "<a>".repeat(200) + "</a>".repeat(200),
                        "<a b='" + "c".repeat(2 << 20) + "'/>",
                        IntStream.range(0, 6_000)
                                .mapToObj(i -> "<a" + i + "/>")
                                .collect(Collectors.joining()));

        assertThat(parts)
                .extracting(part -> Lists.weights(xlsx("A", part)))
                .containsOnly("413 size");
        assertThat(parts)
                .extracting(part -> Lists.weights(Books.ods(part)))
                .containsOnly("413 size");
    }

    @Test
    void entitiesAreNotExpanded() {
        String content =
                "<!DOCTYPE d [<!ENTITY e 'a@x.org'>]><document-content><table><table-row><table-cell><p>&e;</p></table-cell></table-row></table></document-content>";

        assertThat(Lists.invitations(Books.zip(Map.of("content.xml", content))))
                .isEqualTo("400 format");
    }

    @Test
    void aTimeIsNoDate() throws IOException {
        byte[] file = xlsx("A", row(number("0.75", 2), number("1E+20", 2)));

        assertThat(ListFiles.read(file, null, null).rows().getFirst().cells())
                .containsExactly("18:00", "#VALUE!");
    }
}
