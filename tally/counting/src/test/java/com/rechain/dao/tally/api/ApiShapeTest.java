package com.rechain.dao.tally.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.engine.ExtendedRules;
import com.rechain.dao.tally.json.Coded;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.EmptySeats;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.ApprovalBase;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.TieRule;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The API exposes no type of another package, and has no shape that growth would break. */
class ApiShapeTest {
    private static final String API = "com.rechain.dao.tally.api";
    private static final Pattern FOREIGN =
            Pattern.compile(
                    "(?<![\\w.$])(?!java\\.|com\\.rechain\\.dao\\.tally\\.api\\.)[a-z]+\\.\\w");

    @Test
    void signaturesUseOnlyTheApiAndTheJdk() throws Exception {
        assertThat(publicTypes())
                .hasSizeGreaterThan(15)
                .allSatisfy(type -> assertThat(signatures(type)).noneMatch(FOREIGN.asPredicate()));
        assertThat(signatures(ExtendedRules.class)).anyMatch(FOREIGN.asPredicate());
    }

    @Test
    void everyTypeCanGrow() throws Exception {
        assertThat(publicTypes())
                .noneMatch(type -> type.isRecord() || type.isEnum() || type.isSealed())
                .allMatch(type -> type.getConstructors().length == 0);
    }

    @Test
    void everyReleasedValueHasAConstant() throws Exception {
        assertThat(codes(VoteSystem.class)).containsAll(Coded.codes(SystemName.class));
        assertThat(codes(Measure.class))
                .containsAll(Coded.codes(QuorumBase.class))
                .containsAll(Coded.codes(ApprovalBase.class));
        assertThat(codes(TiePolicy.class)).containsAll(Coded.codes(TieRule.class));
        assertThat(codes(Outcome.class)).containsAll(names(Verdict.values()));
        assertThat(codes(DecidingRule.class)).containsAll(names(DecidedBy.values()));
        assertThat(codes(EmptySeatReason.class)).containsAll(names(EmptySeats.Cause.values()));
    }

    private static List<String> names(Enum<?>[] constants) {
        return Stream.of(constants).map(Enum::name).toList();
    }

    private static List<String> codes(Class<? extends Term> vocabulary) throws Exception {
        List<String> codes = new ArrayList<>();
        for (Field constant : vocabulary.getFields()) {
            codes.add(((Term) constant.get(null)).code());
        }
        return codes;
    }

    private static List<String> signatures(Class<?> type) {
        return Stream.of(
                        Stream.of(type.getMethods()).map(method -> method.toGenericString()),
                        Stream.of(type.getFields()).map(Field::toGenericString),
                        Stream.of(type.getGenericInterfaces()).map(parent -> parent.getTypeName()),
                        Stream.ofNullable(type.getGenericSuperclass())
                                .map(parent -> parent.getTypeName()))
                .flatMap(lines -> lines)
                .toList();
    }

    private static List<Class<?>> publicTypes() throws Exception {
        List<Class<?>> types = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("target/classes", API.split("[.]")))) {
            for (Path file : files.toList()) {
                types.add(
                        Class.forName(
                                API + "." + file.getFileName().toString().replace(".class", "")));
            }
        }
        return types.stream().filter(type -> Modifier.isPublic(type.getModifiers())).toList();
    }
}
