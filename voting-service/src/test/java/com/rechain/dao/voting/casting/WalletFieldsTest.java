package com.rechain.dao.voting.casting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.tally.json.StrictJson;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalletFieldsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"revision":1,"signature":"0x"}                        | voter
                    {"revision":1}                                         | voter
                    {"voter":"ada.eth"}                                    | voter
                    {"voter":{}}                                           | voter
                    {"voter":"0xF39Fd6e51aad88F6F4ce6aB8827279cffFb92266"} | voter
                    {"voter":"ADA","signature":"0x"}                       | revision
                    {"voter":"ADA","revision":0}                           | revision
                    {"voter":"ADA","revision":1.5}                         | revision
                    {"voter":"ADA","revision":"1"}                         | revision
                    {"voter":"ADA","revision":4294967297}                  | revision
                    {"voter":"ADA","revision":1,"signature":"0xabc"}       | signature
                    {"voter":"ADA","revision":1,"signature":[]}            | signature
                    {"voter":"ADA","revision":1,"signature":"0xLONG"}      | signature
                    """)
    void anErrorNamesTheField(String ballot, String field) {
        String json =
                ballot.replace("ADA", "0x" + "a".repeat(40)).replace("LONG", "00".repeat(8_193));
        List<FieldError> errors = new ArrayList<>();

        WalletFields.read(StrictJson.parse(json).orElseThrow(), errors);

        assertThat(errors).map(FieldError::field).containsExactly(field);
    }
}
