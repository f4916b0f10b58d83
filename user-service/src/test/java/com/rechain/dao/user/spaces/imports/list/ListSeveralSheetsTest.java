package com.rechain.dao.user.spaces.imports.list;

import static com.rechain.dao.user.spaces.imports.list.Books.row;
import static com.rechain.dao.user.spaces.imports.list.Books.xlsx;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A list may be spread over the sheets of a workbook. */
class ListSeveralSheetsTest {
    private static final String GUESS = "guess=true";
    private static final String PEOPLE =
            row("No.", "Name", "Email") + row("1", "Ida", "a@x.org") + row("2", "Tom", "b@x.org");

    @Test
    void weightsOnAnotherSheetAreOffered() {
        byte[] file = withRegister("Name", "Tom");

        assertThat(Lists.invitations(file, GUESS))
                .isEqualTo("?column *4:WEIGHT 0:WEIGHT, a@x.org Ida 5, b@x.org Tom 30");
        assertThat(Lists.invitations(file))
                .isEqualTo("?column 4:WEIGHT *0:WEIGHT, a@x.org Ida, b@x.org Tom");
    }

    @Test
    void aPersonOnOnlyOneSheetIsAMistake() {
        assertThat(Lists.invitations(withRegister("Name", "Eva"), GUESS))
                .endsWith("a@x.org Ida 5, !2 email, !3 weight");
    }

    @Test
    void numbersOfRowsJoinNothing() {
        assertThat(Lists.invitations(withRegister("Holder", "Tom"), GUESS))
                .isEqualTo("?column 4:WEIGHT *0:WEIGHT, a@x.org Ida, b@x.org Tom");
    }

    @Test
    void sheetsWithLikeNamesAreOneListWithoutTheirCover() {
        String cover = row("Our roll") + row("Write to", "office@x.org");
        String others = row("Email", "Name") + row("c@x.org", "Eva");

        assertThat(
                        Lists.invitations(
                                xlsx("Notes", cover, "Block A", PEOPLE, "Block B", others), GUESS))
                .contains("a@x.org", "c@x.org")
                .doesNotContain("office", "!");
        assertThat(Lists.invitations(xlsx("Members", PEOPLE, "Suppliers", others), GUESS))
                .doesNotContain("c@x.org");
    }

    private static byte[] withRegister(String header, String first) {
        return xlsx(
                "Register",
                row("No.", header, "Shares") + row("1", first, "30") + row("2", "Ida", "5"),
                "People",
                PEOPLE);
    }
}
