package com.rechain.dao.tally.verify.register;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row of a list of people. A text that the list does not have is empty.
 *
 * @param id the platform's id or the address of a wallet, in lower case
 * @param weight null if the list has no weights
 */
record Person(int line, String id, String name, String email, @Nullable BigDecimal weight) {

    Person withWeight(BigDecimal newWeight) {
        return new Person(line, id, name, email, newWeight);
    }

    String label() {
        return Stream.of(name, email).filter(text -> !text.isEmpty()).findFirst().orElse(id);
    }

    /** The words of a name in a fixed order, so that "Okafor, Ada" is "ada okafor". */
    static String nameKey(String name) {
        return Stream.of(
                        Normalizer.normalize(name, Normalizer.Form.NFKC)
                                .toLowerCase(Locale.ROOT)
                                .split("[^\\p{L}\\p{M}\\p{N}]+"))
                .filter(word -> !word.isEmpty())
                .sorted()
                .collect(Collectors.joining(" "));
    }
}
