package com.rechain.dao.user.spaces.imports.list.file.workbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.Books;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class XlsxSheetsTest {
    @Test
    void aWorkbookThatTakesTooLongIsRefused() {
        byte[] book = Books.xlsx("A", Books.row("ida@example.org"));

        assertThatThrownBy(() ->
                        new XlsxSheets(new WorkbookArchive(book)).read(_ -> 10, Duration.ZERO))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().status()).isEqualTo(413));
    }
}
