package com.rechain.dao.platform.domain.weight;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WeightScaleTest {
    private static final WeightScale SHARES = new WeightScale(2, "shares");

    @ParameterizedTest
    @CsvSource({"12.5,1250", "12.500,1250", "0,0", "0.01,1", "1000,100000"})
    void anAmountAndItsWeightConvertBothWays(BigDecimal amount, BigInteger weight) {
        assertThat(SHARES.weight(amount)).contains(weight);
        assertThat(SHARES.amount(weight)).isEqualByComparingTo(amount);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.001", "-1", "1e36", "1e999999999", "1e-999999999"})
    void anAmountThatDoesNotFitHasNoWeight(BigDecimal amount) {
        assertThat(SHARES.weight(amount)).isEmpty();
    }

    @Test
    void aTextHasAllDigitsAndTheUnit() {
        assertThat(SHARES.text(BigInteger.valueOf(125_050))).isEqualTo("1250.5 shares");
        assertThat(SHARES.text(BigInteger.valueOf(100_000))).isEqualTo("1000 shares");
        assertThat(new WeightScale(18, null).text(BigInteger.TEN.pow(25).add(BigInteger.ONE)))
                .isEqualTo("10000000.000000000000000001");
    }
}
