package com.rechain.dao.tally;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.rules.Provisions;
import com.rechain.dao.tally.verify.VerifyMain;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Programs that were written against a released version find every public type and member, and
 * their record patterns and switches over sealed types compile. Leaves the list of this version in
 * {@code target/tally-types.txt}.
 */
class ReleasedTypesTest {

    private static final Path RELEASES = Path.of("../contracts/released");
    private static final String LIST = "tally-types.txt";

    /** The list of this release has no shapes; those of later releases do. */
    private static final Path SHAPES = RELEASES.resolve("685fd273.tally-shapes.txt");

    /** Provisions is the only record that gains components, as ADR 0087 explains. */
    private static final String LATER_PROVISIONS =
            " oneMemberOneVote leastBallots secondRound chairEnds paper mostOwners token";

    @Test
    void everyPublicTypeAndMemberIsStillThere() throws Exception {
        SortedSet<String> offered = offered();
        Files.write(Path.of("target", LIST), offered);

        assertThat(releases())
                .isNotEmpty()
                .allSatisfy(release -> {
                    List<String> released = types(release);
                    assertThat(released)
                            .hasSizeGreaterThan(500)
                            .filteredOn(line -> !offered.contains(line))
                            .as("released, but missing now")
                            .isEmpty();
                });
    }

    @Test
    void recordsKeepTheirComponentsAndSealedTypesTheirCases() throws Exception {
        SortedSet<String> offered = offered();
        String provisions = Provisions.class.getName() + " ";

        assertThat(Files.readAllLines(SHAPES))
                .hasSizeGreaterThan(100)
                .map(line -> line.startsWith(provisions) ? line + LATER_PROVISIONS : line)
                .filteredOn(line -> !offered.contains(line))
                .as("released, but of another shape now")
                .isEmpty();
    }

    private static List<Path> releases() throws IOException {
        try (Stream<Path> releases = Files.list(RELEASES)) {
            return releases.filter(file -> file.toString().endsWith(".zip")).toList();
        }
    }

    private static List<String> types(Path release) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(release)) {
            return Files.readAllLines(files.getPath(LIST));
        }
    }

    private static SortedSet<String> offered() throws Exception {
        SortedSet<String> offered = new TreeSet<>();
        for (String name : classNames()) {
            Class<?> type = Class.forName(name);
            if (isOffered(type)) {
                offered.add(name);
                shape(type).map(shape -> name + " " + shape).ifPresent(offered::add);
                members(type).map(member -> name + "#" + member).forEach(offered::add);
            }
        }
        return offered;
    }

    private static List<String> classNames() throws Exception {
        List<String> names = new ArrayList<>();
        for (Class<?> type :
                List.of(Provisions.class, MerkleTree.class, Address.class, VerifyMain.class)) {
            Path module = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
            if (Files.isDirectory(module)) {
                names.addAll(classNames(module));
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(module)) {
                    names.addAll(classNames(jar.getPath("/")));
                }
            }
        }
        return names;
    }

    private static List<String> classNames(Path classes) throws IOException {
        try (Stream<Path> files = Files.walk(classes)) {
            return files.map(file -> classes.relativize(file).toString())
                    .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
                    .map(file -> file.substring(0, file.length() - 6).replace('/', '.'))
                    .toList();
        }
    }

    private static boolean isOffered(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isOffered(outer));
    }

    /** The types of the components are those of their accessors, which are among the members. */
    private static Optional<String> shape(Class<?> type) {
        if (type.isRecord()) {
            return Optional.of(
                    Arrays.stream(type.getRecordComponents())
                            .map(component -> " " + component.getName())
                            .collect(Collectors.joining("", "record", "")));
        }
        if (type.isSealed() && !type.isEnum()) {
            return Optional.of(
                    Arrays.stream(type.getPermittedSubclasses())
                            .map(Class::getSimpleName)
                            .sorted()
                            .collect(Collectors.joining(" ", "permits ", "")));
        }
        return Optional.empty();
    }

    private static Stream<String> members(Class<?> type) {
        // A method that has moved up to an interface still compiles and links.
        Stream<Method> inherited =
                Arrays.stream(type.getMethods())
                        .filter(method ->
                                method.getDeclaringClass().getName().startsWith("com.rechain."));
        Stream<String> methods =
                Stream.concat(Arrays.stream(type.getDeclaredMethods()), inherited)
                        .filter(method -> isOffered(method) && !method.isSynthetic())
                        .map(method -> method.getName() + signature(method) + result(method));
        Stream<String> constructors =
                Arrays.stream(type.getDeclaredConstructors())
                        .filter(ReleasedTypesTest::isOffered)
                        .map(constructor -> "new" + signature(constructor));
        Stream<String> fields =
                Arrays.stream(type.getDeclaredFields())
                        .filter(field -> Modifier.isPublic(field.getModifiers()))
                        .map(Field::getName);
        return Stream.of(methods, constructors, fields).flatMap(members -> members);
    }

    private static boolean isOffered(Executable member) {
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private static String signature(Executable member) {
        return Arrays.stream(member.getParameterTypes())
                .map(Class::getTypeName)
                .collect(Collectors.joining(",", "(", ")"));
    }

    private static String result(Method method) {
        return ":" + method.getReturnType().getTypeName();
    }
}
