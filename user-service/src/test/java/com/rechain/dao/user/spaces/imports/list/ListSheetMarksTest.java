package com.rechain.dao.user.spaces.imports.list;

import static com.rechain.dao.user.spaces.imports.list.Books.number;
import static com.rechain.dao.user.spaces.imports.list.Books.row;
import static com.rechain.dao.user.spaces.imports.list.Books.xlsx;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What a sheet hides, strikes out, colours, merges or rounds is asked about. */
class ListSheetMarksTest {
    private static final String GUESS = "guess=true";
    private static final String IDA = row("Email", "Shares") + row("a@x.org", "100");

    @Test
    void struckAndGreyRowsAreAskedAbout() {
        byte[] file =
                xlsx("A", IDA + row("b@x.org", number("2", 3)) + row("c@x.org", number("3", 4)));

        assertThat(Lists.weights(file))
                .isEqualTo("?struck USE, ?coloured USE, a@x.org 100, b@x.org 2, c@x.org 3");
        assertThat(Lists.weights(file, GUESS, "group=coloured:SKIP"))
                .isEqualTo("?struck SKIP, a@x.org 100, -3 struck, -4 coloured");
    }

    @Test
    void stripesAreNoMark() {
        String rows =
                IDA
                        + row("b@x.org", number("2", 4))
                        + row("c@x.org", "3")
                        + row("d@x.org", number("4", 4));

        assertThat(Lists.invitations(xlsx("A", rows))).doesNotContain("?");
    }

    @Test
    void hiddenRowsCanBeUsed() {
        byte[] file = xlsx("A", IDA + row("b@x.org", "2").replace("<x:row>", "<x:row hidden='1'>"));

        assertThat(Lists.weights(file, "group=hidden:USE")).isEqualTo("a@x.org 100, b@x.org 2");
    }

    @Test
    void aHiddenColumnIsNotSuggested() {
        byte[] file =
                xlsx(
                        "A",
                        "<x:col min='2' max='2' hidden='1'/>"
                                + row("Email", "Votes", "Shares 2026")
                                + row("a@x.org", "10", "125"));

        assertThat(Lists.weights(file, GUESS)).isEqualTo("?column 2:WEIGHT *3:WEIGHT, a@x.org 125");
    }

    @Test
    void aMergedAddressCountsForEachLot() {
        byte[] file = xlsx("A", IDA + row("", "25") + "<x:mergeCell ref='A2:A3'/>");

        assertThat(Lists.weights(file, "repeated=ADD")).isEqualTo("a@x.org 125, -3 added");
    }

    @Test
    void aComputedPercentageIsTakenAsShown() {
        byte[] file =
                xlsx("A", row("Email", "Share") + row("a@x.org", number("0.2857142857142857", 1)));

        assertThat(Lists.weights(file, GUESS)).isEqualTo("?rounded *true false, a@x.org 28.57");
        assertThat(Lists.weights(file, "rounded=false"))
                .isEqualTo("?weightDecimals 13, a@x.org 28.5714285714286");
    }

    @Test
    void isoDatesAndEmptyStylesAreRead() {
        String rows =
                row("Email", "Left")
                        + row("a@x.org", "<x:c s=''/>")
                        + row("b@x.org", "<x:c s='5' t='d'><x:v>2020-05-01T00:00:00</x:v></x:c>");

        assertThat(Lists.invitations(xlsx("A", rows), GUESS))
                .isEqualTo("?status SKIP [Left: 2020-05-01], a@x.org, -3 status");
    }

    @Test
    void openDocumentHasTheSameMarks() {
        String tables =
                """
                <s:style s:name='out'><s:text-properties s:text-line-through-style='solid'/></s:style>
                <t:table t:name='A'><t:table-column/><t:table-column t:visibility='collapse'/>
                <t:table-row><t:table-cell><p>Email</p></t:table-cell><t:table-cell><p>Votes</p></t:table-cell>
                  <t:table-cell><p>Share</p></t:table-cell></t:table-row>
                <t:table-row><t:table-cell t:number-rows-spanned='2'><p>a@x.org</p></t:table-cell>%1$s</t:table-row>
                <t:table-row><t:covered-table-cell/>%1$s</t:table-row>
                <t:table-row><t:table-cell t:style-name='out'><p>b@x.org</p></t:table-cell>%1$s</t:table-row></t:table>
                """
                        .formatted(
                                "<t:table-cell t:number-columns-repeated='2' o:value-type='percentage' o:value='0.333333333'><p>33,3 %</p></t:table-cell>");

        assertThat(Lists.weights(Books.ods(tables), GUESS, "repeated=ADD"))
                .isEqualTo(
                        "?column 2:WEIGHT *3:WEIGHT, ?struck SKIP, ?rounded *true false, a@x.org 66.6, -3 added, -4 struck");
    }

    @Test
    void aKeyCountsOnlyForItsColour() {
        String rows =
                IDA
                        + row("b@x.org", number("2", 6))
                        + row("c@x.org", number("3", 4))
                        + row("<x:c s='6' t='str'><x:v>Red = left</x:v></x:c>")
                        + row("Grey = board");

        assertThat(Lists.weights(xlsx("A", rows), GUESS))
                .startsWith(
                        "?coloured SKIP [Red = left], ?coloured USE, a@x.org 100, c@x.org 3, -3 coloured")
                .doesNotContain("!");
    }
}
