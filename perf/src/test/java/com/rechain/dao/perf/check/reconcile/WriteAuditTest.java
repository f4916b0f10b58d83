package com.rechain.dao.perf.check.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.check.reconcile.StoredWrites.File;
import com.rechain.dao.perf.request.RequestLine;
import com.rechain.dao.perf.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteAuditTest {
    private final InMemoryLedger ledger = new InMemoryLedger();
    private final List<RequestLine> writes = new ArrayList<>();

    @Test
    void storedFilesThatWereAcknowledgedMatch() {
        upload(201, "a.webp");
        upload(201, "b.webp");
        upload(403, "c.webp");

        Reconciliation reconciliation = compare();

        assertThat(reconciliation.holds()).isTrue();
        assertThat(reconciliation.checked()).containsEntry("files", 2L);
    }

    @Test
    void aLostFileIsAMismatch() {
        upload(201, "a.webp");
        ledger.files.clear();
        ledger.usedBytes = 0;

        assertThat(compare().mismatches())
                .containsExactly(
                        "file a.webp/100 was acknowledged as id of a.webp but is stored as []");
    }

    @Test
    void aFileWithAnotherLengthIsAMismatch() {
        upload(201, "a.webp");
        ledger.files.set(0, new File("id of a.webp", "a.webp", 99, true));
        ledger.usedBytes = 99;

        assertThat(compare().mismatches())
                .anyMatch(text -> text.startsWith("file a.webp/100 was acknowledged"))
                .contains("file a.webp/99 is stored but was never sent");
    }

    @Test
    void anAcknowledgedFileWhoseContentIsToBeDeletedIsAMismatch() {
        upload(201, "a.webp");
        ledger.files.set(0, new File("id of a.webp", "a.webp", 100, false));

        assertThat(compare().mismatches())
                .singleElement()
                .asString()
                .startsWith("file a.webp/100 was acknowledged");
    }

    @Test
    void aStoredFileThatWasRefusedIsAMismatch() {
        upload(201, "a.webp");
        writes.set(0, write(403, "a.webp"));

        assertThat(compare().mismatches())
                .containsExactly("file a.webp/100 is stored although it was refused");
    }

    @Test
    void aFileWithoutAResponseMayBeStoredOrNot() {
        upload(201, "a.webp");
        writes.set(0, write(0, "a.webp"));
        upload(503, "b.webp");

        assertThat(compare().holds()).isTrue();
    }

    @Test
    void aSpaceThatCountsOtherwiseIsAMismatch() {
        upload(201, "a.webp");
        ledger.usedBytes = 200;

        assertThat(compare().mismatches())
                .containsExactly("the space counts 200 bytes, and its files have 100");
    }

    private Reconciliation compare() {
        return new Reconciler(ledger, List.of())
                .compare(Scenario.UPLOAD, "x", "s", List.of(), writes);
    }

    /** Records an upload of 100 bytes, and what follows from its status. */
    private void upload(int status, String name) {
        writes.add(write(status, name));
        if (status == 201) {
            ledger.files.add(new File("id of " + name, name, 100, true));
            ledger.usedBytes += 100;
        }
    }

    private static RequestLine write(int status, String name) {
        return new RequestLine(1, 1, status, "upload", "id of " + name, "key", name + "/100");
    }
}
