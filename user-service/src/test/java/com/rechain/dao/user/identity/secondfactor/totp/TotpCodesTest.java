package com.rechain.dao.user.identity.secondfactor.totp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotpCodesTest {
    // Of the examples in RFC 6238, appendix B, which show two more digits.
    private static final TotpSecret SECRET =
            new TotpSecret("12345678901234567890".getBytes(US_ASCII));

    @ParameterizedTest
    @CsvSource({
        "59, 287082",
        "1111111109, 081804",
        "1111111111, 050471",
        "1234567890, 005924",
        "2000000000, 279037",
        "20000000000, 353130"
    })
    void codesAreThoseOfTheStandard(long second, String code) {
        assertThat(match(code, second, 0)).hasValue(second / 30);
    }

    @ParameterizedTest
    @CsvSource({"-31, false", "-30, true", "0, true", "30, true", "59, true", "60, false"})
    void theClockMayBeOffByOneStep(long late, boolean accepted) {
        long step = 1_111_111_080L; // the first second in which 081804 is shown

        assertThat(match("081804", step + late, 0).isPresent()).isEqualTo(accepted);
    }

    @Test
    void noCodeIsAcceptedTwiceOrAfterALaterOne() {
        long step = 1_111_111_109L / 30;

        assertThat(match("081804", 1_111_111_109L, step - 1)).hasValue(step);
        assertThat(match("081804", 1_111_111_109L, step)).isEmpty();
        assertThat(match("081804", 1_111_111_109L, step + 1)).isEmpty();
    }

    @Test
    void theCodeOfAStepIsKnownLater() {
        assertThat(TotpCodes.isCodeOfStep(SECRET, 1_111_111_109L / 30, " 081 804 ")).isTrue();
        assertThat(TotpCodes.isCodeOfStep(SECRET, 1_111_111_109L / 30 + 1, "081804")).isFalse();
    }

    @Test
    void blanksDoNotMatterButEveryDigitDoes() {
        assertThat(match(" 081 804 ", 1_111_111_109L, 0)).isPresent();
        assertThat(match("81804", 1_111_111_109L, 0)).isEmpty();
        assertThat(match("", 1_111_111_109L, 0)).isEmpty();
    }

    @Test
    void appsReadTheSecretFromItsAddress() {
        assertThat(SECRET.base32()).isEqualTo("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
        assertThat(SECRET.uri("dao.example", "ada"))
                .isEqualTo(
                        "otpauth://totp/dao.example:ada?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"
                                + "&issuer=dao.example&algorithm=SHA1&digits=6&period=30");
        assertThat(new TotpSecret(new byte[20]).base32()).isEqualTo("A".repeat(32));
        assertThat(TotpSecret.make().base32()).hasSize(32);
    }

    private static OptionalLong match(String code, long second, long lastStep) {
        return TotpCodes.match(SECRET, code, Instant.ofEpochSecond(second), lastStep);
    }
}
