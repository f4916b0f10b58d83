package com.rechain.dao.user.identity.account;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A name has the address of its own wallet, and no other. */
class DisplayNamesTest {

    private static final String WALLET = "0x9670" + "0".repeat(32) + "715c";

    @ParameterizedTest
    @CsvSource({
        "Core team, Core team",
        "0xAlice, 0xAlice",
        "Oxana Müller, Oxana Müller",
        "0x9670…715c · Inès, Inès",
        "0x5dD8...B933 Ines, Ines",
        "Ох5dd8…b933 · Ines, Ines",
        "Ines 0x70997970C51812dc3A010C7d01b50e0d17dc79C8, Ines"
    })
    void onlyTheOwnAddressStays(String chosen, String kept) {
        assertThat(DisplayNames.of(chosen, null)).isEqualTo(kept);
        assertThat(DisplayNames.of(chosen, WALLET)).isEqualTo("0x9670…715c · " + kept);
    }

    @ParameterizedTest
    @CsvSource({"0x5dd8…b933", "０ｘ5dd8…b933 · Ines"})
    void aBareOrDisguisedAddressIsNoName(String chosen) {
        assertThat(DisplayNames.of(chosen, null)).isEqualTo("Unnamed");
        assertThat(DisplayNames.of(chosen, WALLET)).isEqualTo(WALLET);
    }

    @Test
    void aLongNameLosesItsEnd() {
        assertThat(DisplayNames.of("🌊".repeat(100), WALLET))
                .isEqualTo("0x9670…715c · " + "🌊".repeat(86));
    }
}
