package com.rechain.dao.user.spaces.members.invitation.list;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.imports.list.Lists;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListedDetailsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                            Mitglieds-Nr.;Straße;Nr.;PLZ;Ort;Land | 17;Am Hof;3a;53111;Bonn;Deutschland | 17 | Am Hof 3a/53111 Bonn/Deutschland
                            Mitgliedsnummer;Straße, Hausnummer;PLZ Ort | 0042;Am Hof 3;53111 Bonn | 0042 | Am Hof 3/53111 Bonn
                            Membership number;House number;Street;Town;Postcode | M-7;4;Mill Lane;Bath;BA1 1AA | M-7 | 4 Mill Lane/Bath BA1 1AA
                            N° adhérent;Adresse;Code postal;Ville | 5;12 rue Haute;75011;Paris | 5 | 12 rue Haute/75011 Paris
                            Nº socio;Dirección | 9;Calle Mayor, 5, 28013 Madrid | 9 | Calle Mayor, 5/28013 Madrid
                            ID;Adresse postale | 1017;12, rue Haute, 75011 Paris | 1017 | 12, rue Haute/75011 Paris
                            رقم العضوية;العنوان;المدينة | 17;شارع الملك 5;جدة | 17 | شارع الملك 5/جدة
                            Nr;Telefon Mitglied Nr;Geburtsort;Ort | 1;0228 1234;Ulm;Bonn | |
                            Member no.;Address | -;#N/A | |
                            memberNumber;postalAddress | 17;Am Hof 3, 53111 Bonn | 17 | Am Hof 3/53111 Bonn
                    Member no.;Street;ZIP;City | 17.0;4 Elm St;10001.0;New York | 17 | 4 Elm St/New York 10001
                    """)
    void numberAndAddressAreRead(
            String headers, String cells, @Nullable String number, @Nullable String address) {
        String text = "Name;Email;%s\nIda Berg;a@x.org;%s".formatted(headers, cells);
        PeopleList list =
                Lists.read(
                        text.getBytes(StandardCharsets.UTF_8),
                        ListPurpose.INVITATIONS,
                        Lists.options("update=true", "guess=true"),
                        0);

        assertThat(ListedDetails.of(list, list.lines().getFirst()))
                .isEqualTo(
                        new MemberDetails(
                                number, address == null ? null : address.replace('/', '\n')));
    }
}
